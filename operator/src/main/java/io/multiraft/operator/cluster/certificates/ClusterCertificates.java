package io.multiraft.operator.cluster.certificates;

import io.fabric8.kubernetes.api.model.Secret;
import io.multiraft.crds.ClusterTls;
import io.multiraft.operator.admin.NodeTrust;
import io.multiraft.operator.admin.TlsAccess;
import io.multiraft.operator.cluster.event.ClusterEvents;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.ObjectApplier;
import io.multiraft.operator.kubernetes.SecretStore;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.status.ConditionType;
import io.multiraft.operator.status.Finding;
import io.multiraft.operator.status.Reason;
import io.multiraft.operator.tls.Authorities;
import io.multiraft.operator.tls.ClientCertificates;
import io.multiraft.operator.tls.Credential;
import io.multiraft.operator.tls.Pem;
import io.multiraft.operator.tls.Purpose;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of each cluster: its authorities, those of its nodes and clients ({@link
 * #client}), and the operator's own, with which it reaches the nodes ({@link #access}).
 *
 * <p>Secrets are checked once a minute, which also renews what is due; nodes reload their files by
 * themselves. Thread-safe.
 */
public final class ClusterCertificates {
  private static final Logger log = LoggerFactory.getLogger(ClusterCertificates.class);
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);
  private static final Duration WITHDRAW_AGAIN = Duration.ofSeconds(5);

  private final SecretStore secrets;
  private final InstantSource clock;
  private final ClusterEvents events;
  private final Consumer<ClusterKey> authoritiesChanged;
  private final Map<ClusterKey, Known> clusters = new ConcurrentHashMap<>();
  private volatile Function<ClusterKey, Optional<Set<String>>> services =
      cluster -> Optional.of(Set.of());

  /** What the Secrets of a cluster held when they were looked at; guarded by itself. */
  private static final class Known {
    private final TlsAccess access = new TlsAccess();
    private final CertificateIssuer issuer;
    private ClusterSettings settings;
    private Instant lookAgain = Instant.MIN;
    private List<String> used = List.of();

    /**
     * Uids of groups whose clients' certificates are to be withdrawn with the next write.
     * Thread-safe: whoever issues a certificate does not wait for a write.
     */
    private final Set<String> toWithdraw = ConcurrentHashMap.newKeySet();

    /** Those that were, and whose asker does not know yet. */
    private final Set<String> withdrawn = ConcurrentHashMap.newKeySet();

    private Instant withdrawAgain = Instant.MIN;

    private volatile Authorities authorities;

    /** Whether {@link #groupsExist} was said; with too many groups it changes nothing. */
    private volatile boolean knowsGroups;

    /** In PEM: one text, of which thousands of groups remember that they have it. */
    private volatile String bundle;

    private Known(CertificateIssuer issuer) {
      this.issuer = issuer;
    }

    /** What was asked or done before concerns older certificates. */
    private void issued(String uid) {
      toWithdraw.remove(uid);
      withdrawn.remove(uid);
    }
  }

  /**
   * @param authoritiesChanged called when the clients of a cluster are to trust others
   */
  public ClusterCertificates(
      SecretStore secrets,
      InstantSource clock,
      ClusterEvents events,
      Consumer<ClusterKey> authoritiesChanged) {
    this.secrets = secrets;
    this.clock = clock;
    this.events = events;
    this.authoritiesChanged = authoritiesChanged;
  }

  /**
   * Nodes get certificates for these names, too; to be said before anything is issued.
   *
   * @param of the Services of a cluster's groups as {@code <group>.<namespace>}; empty while they
   *     are not known
   */
  public void setServiceNames(Function<ClusterKey, Optional<Set<String>>> of) {
    services = of;
  }

  /**
   * Makes sure that the nodes and the operator have certificates, where the cluster wants any.
   *
   * @return what keeps it from that until somebody does something
   * @throws ObjectApplier.NameTakenException when a Secret of that name belongs to something else
   */
  public Optional<Finding> ensure(ClusterSettings settings) {
    if (settings.tls().mode() == ClusterTls.Mode.Disabled) {
      return Optional.empty();
    }
    Known known = clusters.computeIfAbsent(key(settings), this::newCluster);
    synchronized (known) {
      Instant now = clock.instant();
      // Also if the clock was set back.
      if (settings.equals(known.settings)
          && now.isBefore(known.lookAgain)
          && !now.plus(LOOK_AGAIN).isBefore(known.lookAgain)) {
        return Optional.empty();
      }
      try {
        if (settings.tls().mode() == ClusterTls.Mode.Operator) {
          issue(settings, known, now);
        } else {
          useGiven(settings, known);
        }
      } catch (UnusableSecretException e) {
        return Optional.of(
            Finding.no(
                ConditionType.HEALTHY, Reason.TLS_SECRET_UNUSABLE, e.secret(), e.getMessage()));
      }
      known.settings = settings;
      known.lookAgain = now.plus(LOOK_AGAIN);
      return Optional.empty();
    }
  }

  private Known newCluster(ClusterKey cluster) {
    return new Known(new CertificateIssuer(secrets, clock, events, () -> services.apply(cluster)));
  }

  /** How the operator speaks to the nodes of a cluster; empty: in plain text. */
  public Optional<TlsAccess> access(ClusterKey cluster) {
    return Optional.ofNullable(clusters.get(cluster)).map(known -> known.access);
  }

  /**
   * Whom clients of a cluster are to trust, in PEM; empty while no certificates are issued for it.
   */
  public Optional<String> authorities(ClusterKey cluster) {
    return Optional.ofNullable(clusters.get(cluster)).map(known -> known.bundle);
  }

  /** Whether clients' Secrets may still hold an authority that was replaced. */
  public boolean hasNewAuthority(ClusterKey cluster) {
    return Optional.ofNullable(clusters.get(cluster))
        .map(known -> known.authorities)
        .filter(authorities -> authorities.isSignerNew(clock.instant()))
        .isPresent();
  }

  /**
   * What the clients of one group need: the entries {@code ca.crt}, {@code tls.crt} and {@code
   * tls.key}, with the certificate that they have if that can stay.
   *
   * @param uid of its RaftGroup
   * @param before the Secret that they have
   * @throws IllegalStateException while {@link #authorities} is empty
   */
  public Map<String, String> client(
      ClusterKey cluster, String namespace, String group, String uid, Optional<Secret> before) {
    Purpose purpose =
        Purpose.groupClient(CertificateNames.clusterName(cluster), namespace, group, uid);
    Known known = requireAuthorities(cluster);
    // Or the next write for another group would withdraw this certificate.
    known.issued(uid);
    Optional<Secret> usable = before.filter(one -> !known.issuer.holdsWithdrawn(one, uid));
    return known.issuer.issueForClient(usable, purpose, known.authorities);
  }

  /**
   * The same for a client that its group knows by name.
   *
   * @param uid of the client
   */
  public Map<String, String> namedClient(
      ClusterKey cluster,
      String namespace,
      String group,
      String name,
      String uid,
      Optional<Secret> before) {
    Purpose purpose =
        Purpose.namedClient(CertificateNames.clusterName(cluster), namespace, group, name, uid);
    Known known = requireAuthorities(cluster);
    return known.issuer.issueForClient(before, purpose, known.authorities);
  }

  /**
   * Whether {@link #groupsExist} is due: an operator that put no uids into certificates has looked
   * after this cluster.
   */
  public boolean wantsGroups(ClusterKey cluster) {
    Known known = clusters.get(cluster);
    return known != null && !known.knowsGroups && known.issuer.takesClientsWithoutUid();
  }

  /**
   * From now on certificates without a uid open these groups only.
   *
   * @param created when each RaftGroup of the cluster was made, by its uid
   */
  public void groupsExist(ClusterKey cluster, Map<String, Instant> created) {
    changeClients(cluster, clients -> clients.withGroups(created), true);
    Optional.ofNullable(clusters.get(cluster)).ifPresent(known -> known.knowsGroups = true);
  }

  /**
   * The certificates that the clients of a group have now are refused from now on. Each change
   * writes the Secret of all nodes, so what is asked within moments is written at once.
   *
   * @return whether the nodes are told; if not, it is to be asked again until they are
   */
  public boolean withdraw(ClusterKey cluster, String groupUid) {
    Known known = clusters.get(cluster);
    if (known == null) {
      return true;
    }
    synchronized (known) {
      Instant now = clock.instant();
      if (known.withdrawn.remove(groupUid)) {
        return true;
      }
      known.toWithdraw.add(groupUid);
      if (now.isBefore(known.withdrawAgain)) {
        return false;
      }
      changeClients(cluster, clients -> withdrawn(cluster, clients, known.toWithdraw, now), true);
      known.withdrawAgain = now.plus(WITHDRAW_AGAIN);
      known.withdrawn.addAll(known.toWithdraw);
      known.withdrawn.remove(groupUid);
      known.toWithdraw.clear();
      return true;
    }
  }

  private static ClientCertificates withdrawn(
      ClusterKey cluster, ClientCertificates before, Set<String> groupUids, Instant now) {
    ClientCertificates clients = before;
    for (String uid : groupUids) {
      if (clients.isFull()) {
        log.warn(
            "{}: cannot revoke the certificates of deleted client Secrets, because too many are"
                + " revoked already. Delete the Secret {}-ca to replace all certificates",
            cluster,
            cluster.name());
        return clients;
      }
      clients = clients.withdrawn(uid, now);
    }
    return clients;
  }

  /** Forgets a deleted RaftGroup. */
  public void groupGone(ClusterKey cluster, String uid) {
    Known known = clusters.get(cluster);
    if (known != null) {
      synchronized (known) {
        known.toWithdraw.remove(uid);
        known.withdrawn.remove(uid);
      }
    }
    changeClients(cluster, clients -> clients.without(uid), false);
  }

  /**
   * @param now whether the nodes' Secret has to say it before anything else is done
   */
  private void changeClients(
      ClusterKey cluster, UnaryOperator<ClientCertificates> change, boolean now) {
    Known known = clusters.get(cluster);
    if (known == null) {
      return;
    }
    synchronized (known) {
      known.issuer.changeClients(known.settings, known.authorities, change, now);
    }
  }

  private Known requireAuthorities(ClusterKey cluster) {
    return Optional.ofNullable(clusters.get(cluster))
        .filter(known -> known.authorities != null)
        .orElseThrow(() -> new IllegalStateException(cluster + " has no authorities"));
  }

  /** Forgets a deleted cluster. */
  public void forget(ClusterKey cluster) {
    clusters.remove(cluster);
  }

  private void issue(ClusterSettings settings, Known known, Instant now)
      throws UnusableSecretException {
    Authorities authorities;
    try {
      authorities = known.issuer.authorities(settings, Optional.ofNullable(known.authorities), now);
      known.issuer.issueForNodes(settings, authorities);
    } catch (UnusableSecretException | RuntimeException refused) {
      if (known.used.isEmpty()) { // just started; the nodes still trust its last certificate
        useLast(settings, known);
      }
      throw refused;
    }
    Map<String, String> own = known.issuer.issueForOperator(settings, authorities);
    use(settings, known, settings.adminSecretName(), own::get);
    boolean changed = known.authorities != null && !known.authorities.equals(authorities);
    known.authorities = authorities;
    if (known.bundle == null || changed) {
      known.bundle = authorities.bundle();
    }
    if (changed) {
      authoritiesChanged.accept(key(settings));
    }
  }

  private void useLast(ClusterSettings settings, Known known) {
    String name = settings.adminSecretName();
    Optional<Secret> last =
        secrets
            .read(settings.namespace(), name)
            .filter(one -> SecretStore.isOurs(one, settings.metadata(name)));
    if (last.isEmpty()) {
      return;
    }
    try {
      use(settings, known, name, key -> SecretStore.text(last.get(), key));
    } catch (UnusableSecretException e) {
      // It is written again once the caller's problem is solved, so that is the one to report.
      log.debug("{}: cannot use Secret {}: {}", key(settings), name, e.getMessage());
    }
  }

  /** A certificate for all nodes that somebody else looks after is the operator's, too. */
  private void useGiven(ClusterSettings settings, Known known) throws UnusableSecretException {
    String name = settings.tlsSecretName();
    Secret secret =
        secrets
            .read(settings.namespace(), name)
            .orElseThrow(() -> new UnusableSecretException(name, "it does not exist"));
    // Nodes keep their last good certificate in place of a wrong one, and so does the operator.
    try {
      NodeTrust.checkAccepted(
          CertificateNames.clusterName(settings),
          SecretStore.text(secret, CertificateIssuer.AUTHORITIES),
          SecretStore.text(secret, CertificateIssuer.CERTIFICATE));
    } catch (GeneralSecurityException e) {
      throw new UnusableSecretException(name, e.getMessage());
    }
    use(settings, known, name, key -> SecretStore.text(secret, key));
  }

  /**
   * @param entries of the Secret, by key
   */
  private static void use(
      ClusterSettings settings, Known known, String secret, UnaryOperator<String> entries)
      throws UnusableSecretException {
    String authorities = entries.apply(CertificateIssuer.AUTHORITIES);
    String certificate = entries.apply(CertificateIssuer.CERTIFICATE);
    String key = entries.apply(CertificateIssuer.KEY);
    List<String> now = List.of(authorities, certificate, key);
    if (now.equals(known.used)) {
      return;
    }
    if (Credential.read(Pem.strip(certificate), key).filter(Credential::hasWrongKey).isPresent()) {
      throw new UnusableSecretException(secret, "tls.key is not the certificate's key");
    }
    try {
      String cluster = CertificateNames.clusterName(settings);
      known.access.use(NodeTrust.context(cluster, authorities, certificate, key));
      known.used = now;
    } catch (GeneralSecurityException e) {
      throw new UnusableSecretException(secret, e.getMessage());
    }
  }

  private static ClusterKey key(ClusterSettings settings) {
    return new ClusterKey(settings.namespace(), settings.name());
  }
}
