package io.multiraft.operator.cluster.certificates;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.tls.Authorities;
import io.multiraft.operator.tls.Authority;
import io.multiraft.operator.tls.ClientCertificates;
import io.multiraft.operator.tls.Credential;
import io.multiraft.operator.tls.Purpose;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues the certificates of one cluster, and writes those of its authorities, its nodes and the
 * operator to Secrets. A certificate that is good stays.
 *
 * <p>Only {@link #issueForClient}, {@link #holdsWithdrawn} and {@link #takesClientsWithoutUid} are
 * thread-safe.
 */
final class CertificateIssuer {
  /** Entries of Secrets as Kubernetes and cert-manager name them. */
  static final String AUTHORITIES = "ca.crt";

  static final String CERTIFICATE = "tls.crt";
  static final String KEY = "tls.key";
  private static final String CERTIFICATE_ENDING = ".crt";
  private static final String KEY_ENDING = ".key";
  private static final String AUTHORITY_PREFIX = "authority-";

  /** Of certificates for groups' Services, which nodes look for beside their own. */
  private static final String NAMES_PREFIX = "host_names";

  /** What nodes are told of clients' certificates; they look for it beside the authorities. */
  private static final String CLIENTS = "client-certificates";

  private static final Logger log = LoggerFactory.getLogger(CertificateIssuer.class);

  private final SecretStore secrets;
  private final InstantSource clock;
  private final ClusterEvents events;
  private final Supplier<Optional<Set<String>>> services;

  /** Whether the cluster had no authority before, so that nobody can have a certificate. */
  private boolean isNew;

  /** Of how many groups' Services the short names are in no certificate. */
  private int missingNames;

  /** The copy of {@link #clients} in the authorities' Secret; empty if it has none. */
  private String keptClients = "";

  /** Null until the nodes' Secret was read. */
  private volatile ClientCertificates clients;

  /**
   * @param services those of the cluster's groups as {@code <group>.<namespace>}; empty while they
   *     are not known
   */
  CertificateIssuer(
      SecretStore secrets,
      InstantSource clock,
      ClusterEvents events,
      Supplier<Optional<Set<String>>> services) {
    this.secrets = secrets;
    this.clock = clock;
    this.events = events;
    this.services = services;
  }

  /**
   * Reads the authorities, makes the first, and sees to their successors.
   *
   * @param last those that clients are to trust until now; empty at first
   */
  Authorities authorities(ClusterSettings settings, Optional<Authorities> last, Instant now)
      throws UnusableSecretException {
    String name = settings.authoritySecretName();
    // Owned by nobody: it outlives the cluster as volumes do, and clients go on to trust it.
    ObjectMeta metadata =
        new ObjectMetaBuilder()
            .withNamespace(settings.namespace())
            .withName(name)
            .withLabels(Names.labels(settings.name()))
            .withAnnotations(Names.NOT_PRUNED)
            .build();
    Optional<Secret> before = secrets.read(settings.namespace(), name);
    if (before.filter(one -> !SecretStore.isOurs(one, metadata)).isPresent()) {
      throw new ObjectApplier.NameTakenException("Secret " + name);
    }
    isNew |= before.isEmpty() && last.isEmpty();
    Authorities found = before.isEmpty() ? Authorities.create(now) : read(name, before.get());
    Authorities authorities = found.renewed(now);
    String algorithm = authorities.signer(now).credential().key().getAlgorithm();
    if (!algorithm.equals("EC")) {
      throw new UnusableSecretException(
          name, "the authority has an " + algorithm + " key, and the operator needs an EC key");
    }
    Map<String, String> entries = new TreeMap<>(Map.of(AUTHORITIES, authorities.bundle()));
    for (int i = 0; i < authorities.all().size(); i++) {
      put(entries, AUTHORITY_PREFIX + i, authorities.all().get(i).credential());
    }
    keptClients = before.map(one -> SecretStore.text(one, CLIENTS)).orElse("");
    if (!keptClients.isEmpty()) {
      entries.put(CLIENTS, keptClients);
    }
    write(settings, before, metadata, entries);
    Optional<Authorities> trusted = before.isPresent() ? Optional.of(found) : last;
    trusted
        .filter(old -> !old.equals(authorities))
        .ifPresent(old -> events.authoritiesChanged(settings, old.all(), authorities.all()));
    return authorities;
  }

  private static Authorities read(String name, Secret secret) throws UnusableSecretException {
    List<Authority> all = new ArrayList<>();
    for (int i = 0; ; i++) {
      if (SecretStore.text(secret, AUTHORITY_PREFIX + i + CERTIFICATE_ENDING).isEmpty()) {
        break;
      }
      stored(secret, AUTHORITY_PREFIX + i).map(Authority::new).ifPresent(all::add);
    }
    if (all.isEmpty()) {
      throw new UnusableSecretException(
          name, "it contains no certificate authority; delete it to get a new one");
    }
    return new Authorities(all);
  }

  /** One Secret for all nodes, since the pods of a StatefulSet all mount the same. */
  void issueForNodes(ClusterSettings settings, Authorities authorities) {
    String name = settings.tlsSecretName();
    Optional<Secret> before = secrets.read(settings.namespace(), name);
    if (clients == null) {
      clients =
          before
              .map(one -> ClientCertificates.read(SecretStore.text(one, CLIENTS)))
              .orElse(isNew ? ClientCertificates.NONE : ClientCertificates.read(keptClients));
    }
    keepClients(settings);
    Map<String, String> entries = new TreeMap<>(Map.of(AUTHORITIES, authorities.bundle()));
    entries.put(CLIENTS, clients.text());
    for (int nodeId = 1; nodeId <= settings.replicas(); nodeId++) {
      String pod = Names.podName(settings.name(), nodeId);
      Purpose purpose = CertificateNames.purpose(settings, nodeId);
      put(entries, pod, good(before, pod, purpose, authorities));
    }
    Optional<Set<String>> groups = services.get();
    if (groups.isPresent()) {
      issueForServices(settings, groups.get(), before, authorities, entries);
    } else {
      before.ifPresent(
          one ->
              one.getData().keySet().stream()
                  .filter(key -> key.startsWith(NAMES_PREFIX))
                  .forEach(key -> entries.put(key, SecretStore.text(one, key))));
    }
    write(settings, before, settings.metadata(name), entries);
  }

  /** The nodes' Secret goes with the RaftCluster, while withdrawn certificates stay valid. */
  private void keepClients(ClusterSettings settings) {
    String text = clients.text();
    if (!text.equals(keptClients)) {
      secrets
          .read(settings.namespace(), settings.authoritySecretName())
          .ifPresent(authorities -> secrets.put(authorities, CLIENTS, text));
      keptClients = text;
    }
  }

  private void warnOfMissingNames(ClusterSettings settings, int missing) {
    if (missing > 0 && missing != missingNames) {
      log.warn(
          "{}/{}: Secret {} has no room for the short names of {} groups' Services. Their"
              + " clients must use <group>.<namespace>.svc",
          settings.namespace(),
          settings.name(),
          settings.tlsSecretName(),
          missing);
    }
    missingNames = missing;
  }

  private void issueForServices(
      ClusterSettings settings,
      Set<String> groups,
      Optional<Secret> before,
      Authorities authorities,
      Map<String, String> entries) {
    List<String> named =
        ServiceNames.thatFit(groups, entries.values().stream().mapToInt(String::length).sum());
    warnOfMissingNames(settings, groups.size() - named.size());
    if (groups.isEmpty()) {
      return;
    }
    List<Purpose> purposes = new ArrayList<>();
    purposes.add(CertificateNames.ofAll(settings, ServiceNames.withoutDot(groups)));
    String cluster = CertificateNames.clusterName(settings);
    ServiceNames.spread(named)
        .forEach(names -> purposes.add(Purpose.nodes(cluster, names, List.of())));
    for (int i = 0; i < purposes.size(); i++) {
      String name = i == 0 ? NAMES_PREFIX : NAMES_PREFIX + "_" + i;
      put(entries, name, good(before, name, purposes.get(i), authorities));
    }
  }

  /**
   * The operator's own, with which it reaches the nodes.
   *
   * @return the entries of its Secret
   */
  Map<String, String> issueForOperator(ClusterSettings settings, Authorities authorities) {
    String name = settings.adminSecretName();
    Optional<Secret> before = secrets.read(settings.namespace(), name);
    Purpose purpose = Purpose.admin(CertificateNames.clusterName(settings));
    Map<String, String> entries = issueForClient(before, purpose, authorities);
    write(settings, before, settings.metadata(name), entries);
    return entries;
  }

  /**
   * Writes nothing.
   *
   * @param before the Secret that the client has
   * @return what it is to hold: {@link #AUTHORITIES}, {@link #CERTIFICATE} and {@link #KEY}
   */
  Map<String, String> issueForClient(
      Optional<Secret> before, Purpose purpose, Authorities authorities) {
    Credential one = good(before, "tls", purpose, authorities);
    return Map.of(
        AUTHORITIES, authorities.bundle(), CERTIFICATE, one.certificatePem(), KEY, one.keyPem());
  }

  /** Whether a group's Secret has a certificate that the nodes refuse, as after a restore. */
  boolean holdsWithdrawn(Secret secret, String groupUid) {
    ClientCertificates now = clients;
    return now != null
        && stored(secret, "tls")
            .filter(one -> now.needsReplacement(groupUid, one, clock.instant()))
            .isPresent();
  }

  /** Whether the nodes take certificates without a uid for all groups. */
  boolean takesClientsWithoutUid() {
    ClientCertificates now = clients;
    return now != null && now.takesAllWithoutUid();
  }

  /**
   * Changes which clients' certificates count, once the nodes have been told of any.
   *
   * @param now whether the nodes' Secret has to say it before anything else is done
   */
  void changeClients(
      ClusterSettings settings,
      Authorities authorities,
      UnaryOperator<ClientCertificates> change,
      boolean now) {
    if (clients == null) {
      return;
    }
    ClientCertificates before = clients;
    clients = change.apply(before);
    if (now && !clients.equals(before)) {
      try {
        issueForNodes(settings, authorities);
      } catch (RuntimeException e) {
        clients = before;
        throw e;
      }
    }
  }

  private static void put(Map<String, String> entries, String name, Credential one) {
    entries.put(name + CERTIFICATE_ENDING, one.certificatePem());
    entries.put(name + KEY_ENDING, one.keyPem());
  }

  private static Optional<Credential> stored(Secret secret, String name) {
    return Credential.read(
            SecretStore.text(secret, name + CERTIFICATE_ENDING),
            SecretStore.text(secret, name + KEY_ENDING))
        .filter(one -> !one.hasWrongKey());
  }

  /**
   * The one that is there, if it can stay, else a new one.
   *
   * @param name of its entries in the Secret, without their endings
   */
  private Credential good(
      Optional<Secret> secret, String name, Purpose purpose, Authorities authorities) {
    Instant now = clock.instant();
    Authority signer = authorities.signer(now);
    return secret
        .flatMap(one -> stored(one, name))
        .filter(one -> one.isGood(purpose, signer, now))
        .orElseGet(() -> signer.issue(purpose, now));
  }

  private void write(
      ClusterSettings settings,
      Optional<Secret> before,
      ObjectMeta metadata,
      Map<String, String> entries) {
    if (before.isEmpty()) {
      secrets.create(metadata, "Opaque", entries);
    } else if (secrets.replace(before.get(), metadata, entries)) {
      log.info("{}/{}: changed certificates", metadata.getNamespace(), metadata.getName());
      List<String> renewed = renewed(before.get(), entries);
      if (!renewed.isEmpty()) {
        events.certificatesRenewed(settings, renewed);
      }
    }
  }

  /** Whose certificates are others than before, for people; those that are the first are not. */
  private static List<String> renewed(Secret before, Map<String, String> entries) {
    return entries.keySet().stream()
        .filter(key -> key.endsWith(CERTIFICATE_ENDING))
        .filter(key -> !key.equals(AUTHORITIES) && !key.startsWith(AUTHORITY_PREFIX))
        .filter(key -> !key.startsWith(NAMES_PREFIX))
        .filter(key -> !SecretStore.text(before, key).isEmpty())
        .filter(key -> !SecretStore.text(before, key).equals(entries.get(key)))
        .map(key -> key.substring(0, key.length() - CERTIFICATE_ENDING.length()))
        .map(name -> name.equals("tls") ? "the operator" : name)
        .sorted()
        .toList();
  }
}
