package io.multiraft.operator.kubernetes;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.multiraft.operator.observe.ClusterKey;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Labels, keys and names that several places have to agree on. */
public final class Names {
  public static final String API_VERSION = "multiraft.io/v1alpha1";
  public static final String CLUSTER_LABEL = "multiraft.io/cluster";
  public static final String GROUP_LABEL = "multiraft.io/group";
  public static final String MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";
  public static final String MANAGER = "multiraft-operator";

  /** Which objects belong to the operator. */
  public static final String MANAGED_SELECTOR = MANAGED_BY_LABEL + "=" + MANAGER;

  /** Set by the StatefulSet controller on each of its pods. */
  public static final String POD_INDEX_LABEL = "apps.kubernetes.io/pod-index";

  public static final String TOKEN_KEY = "token";
  public static final String DATA_VOLUME = "data";
  public static final String CONTAINER = "node";
  public static final String PORT_NAME = "multiraft";

  /**
   * For objects without an owner. By their labels, Argo CD would else prune them as leftovers of an
   * Application with the cluster's name.
   */
  public static final Map<String, String> NOT_PRUNED =
      Map.of(
          "argocd.argoproj.io/compare-options", "IgnoreExtraneous",
          "argocd.argoproj.io/sync-options", "Prune=false");

  private Names() {}

  /** What selects the pods of a cluster; part of an immutable field, so it never changes. */
  public static Map<String, String> selector(String cluster) {
    return new TreeMap<>(Map.of(CLUSTER_LABEL, cluster));
  }

  /** The selector as the scale subresource shows it. */
  public static String selectorText(String cluster) {
    return CLUSTER_LABEL + "=" + cluster;
  }

  /** Labels of every object of a cluster. */
  public static Map<String, String> labels(String cluster) {
    return new TreeMap<>(
        Map.of(
            CLUSTER_LABEL,
            cluster,
            "app.kubernetes.io/name",
            "multiraft",
            "app.kubernetes.io/instance",
            cluster,
            MANAGED_BY_LABEL,
            MANAGER));
  }

  /** The pod of a node; node ids count from 1, ordinals from 0. */
  public static String podName(String cluster, int nodeId) {
    return cluster + "-" + (nodeId - 1);
  }

  /** The pod of a node; node ids count from 1, ordinals from 0. */
  public static String podName(ClusterKey cluster, int nodeId) {
    return podName(cluster.name(), nodeId);
  }

  /** The ordinal of a cluster's pod; -1 of one that is none of its nodes. */
  public static int ordinal(String cluster, String pod) {
    return pod.matches(Pattern.quote(cluster) + "-[0-9]{1,9}")
        ? Integer.parseInt(pod.substring(cluster.length() + 1))
        : -1;
  }

  /** The volume claim of a pod, as its StatefulSet names it. */
  public static String claimName(String pod) {
    return DATA_VOLUME + "-" + pod;
  }

  /** A controller reference to a resource of ours. */
  public static OwnerReference owner(String kind, String name, String uid) {
    return new OwnerReferenceBuilder()
        .withApiVersion(API_VERSION)
        .withKind(kind)
        .withName(name)
        .withUid(uid)
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }
}
