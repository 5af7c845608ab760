package io.multiraft.operator.cluster.certificates;

import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Names;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.tls.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The names in certificates: of the cluster, and those by which a node is reached. Pure. */
final class CertificateNames {
  /** What the names of Services end with where nothing else was chosen. */
  private static final String CLUSTER_DOMAIN = ".cluster.local";

  /** The JDK, and so the operator, refuses a handshake message of more than 32 KiB. */
  private static final int MAX_BYTES_OF_NAMES = 30_000;

  /** Its type and length. */
  private static final int BYTES_BEFORE_NAME = 3;

  private CertificateNames() {}

  /** What the certificate of a node is for. */
  static Purpose purpose(ClusterSettings settings, int nodeId) {
    String pod = Names.podName(settings.name(), nodeId);
    return Purpose.node(
        clusterName(settings), nodeId, pod, names(settings, pod), addresses(settings));
  }

  /**
   * What the certificate of all nodes is for that clients see who ask for no name.
   *
   * @param groups further names, as far as they fit
   */
  static Purpose ofAll(ClusterSettings settings, List<String> groups) {
    List<String> names = names(settings, "*");
    int bytes = names.stream().mapToInt(name -> BYTES_BEFORE_NAME + name.length()).sum();
    for (String group : groups) {
      bytes += BYTES_BEFORE_NAME + group.length();
      if (bytes <= MAX_BYTES_OF_NAMES) {
        names.add(group);
      }
    }
    return Purpose.nodes(clusterName(settings), names, addresses(settings));
  }

  /** As roles in certificates name it. */
  static String clusterName(ClusterKey cluster) {
    return cluster.name() + "." + cluster.namespace();
  }

  static String clusterName(ClusterSettings settings) {
    return clusterName(new ClusterKey(settings.namespace(), settings.name()));
  }

  private static List<String> names(ClusterSettings settings, String pod) {
    String namespace = settings.namespace();
    List<String> names = new ArrayList<>();
    // Forwarded ports.
    names.add("localhost");
    // The cluster's Service; other nodes know this one by its name in the headless Service.
    names.add(settings.name());
    names.add(settings.name() + "." + namespace);
    String own = pod + "." + settings.nodesServiceName() + "." + namespace + ".svc";
    names.add(own);
    names.add(own + CLUSTER_DOMAIN);
    for (String clients : settings.clientNamespaces()) {
      names.add("*." + clients);
      names.add("*." + clients + ".svc");
      names.add("*." + clients + ".svc" + CLUSTER_DOMAIN);
    }
    settings.tls().names().stream().filter(name -> !isAddress(name)).forEach(names::add);
    return names;
  }

  private static List<String> addresses(ClusterSettings settings) {
    return Stream.concat(
            Stream.of("127.0.0.1"),
            settings.tls().names().stream().filter(CertificateNames::isAddress))
        .toList();
  }

  /** What the API server lets through is one or the other. */
  private static boolean isAddress(String name) {
    return Character.isDigit(name.charAt(name.length() - 1)) && name.matches("[0-9.]+");
  }
}
