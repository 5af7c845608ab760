package io.multiraft.operator.group.model;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.multiraft.crds.RaftCluster;
import io.multiraft.crds.RaftGroup;
import io.multiraft.operator.observe.ClusterKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds RaftGroups and RaftClusters in the informers' caches. Thread-safe. */
public final class GroupIndex {
  private static final String BY_CLUSTER = "cluster";
  private static final String BY_ID = "id";
  private static final String BY_AWAITED_BACKUP = "awaited-backup";

  /** The oldest first; of two of the same second the one that was made. */
  private static final Comparator<RaftGroup> AGE =
      Comparator.comparing((RaftGroup group) -> group.getMetadata().getCreationTimestamp())
          .thenComparing(group -> !GroupPlan.isBootstrapped(group))
          .thenComparing(group -> group.getMetadata().getUid());

  private volatile IndexerResourceCache<RaftGroup> groups;
  private volatile Function<ResourceID, Optional<RaftCluster>> clusters = id -> Optional.empty();

  private volatile boolean markFull;

  /** The caches hold everything that there is. */
  public void markFull() {
    markFull = true;
  }

  /** The Services of a cluster's groups, {@code <group>.<namespace>}; empty until all are known. */
  public Optional<Set<String>> servicesOf(ClusterKey cluster) {
    return markFull
        ? Optional.of(
            groupsOf(cluster).stream()
                .filter(group -> group.getSpec().service().enabled())
                .map(RaftGroup::getMetadata)
                .map(group -> group.getName() + "." + group.getNamespace())
                .collect(Collectors.toSet()))
        : Optional.empty();
  }

  /** Called once, before the caches fill. */
  public void open(
      IndexerResourceCache<RaftGroup> groupCache,
      Function<ResourceID, Optional<RaftCluster>> clusterCache) {
    groupCache.addIndexer(BY_CLUSTER, group -> List.of(GroupPlan.cluster(group).toString()));
    groupCache.addIndexer(
        BY_ID,
        group ->
            GroupPlan.of(group)
                .map(plan -> idKey(GroupPlan.cluster(group), plan.groupId()))
                .stream()
                .toList());
    groupCache.addIndexer(
        BY_AWAITED_BACKUP,
        group ->
            Origin.awaitedBackup(group)
                .map(name -> group.getMetadata().getNamespace() + "/" + name)
                .stream()
                .toList());
    groups = groupCache;
    clusters = clusterCache;
  }

  private static String idKey(ClusterKey cluster, int groupId) {
    return cluster + "#" + groupId;
  }

  public Optional<RaftCluster> cluster(ClusterKey key) {
    return clusters.apply(new ResourceID(key.name(), key.namespace()));
  }

  public Optional<RaftGroup> group(GroupName name) {
    IndexerResourceCache<RaftGroup> cache = groups;
    return cache == null
        ? Optional.empty()
        : cache.get(new ResourceID(name.name(), name.namespace()));
  }

  /** The groups that live on the cluster, or may. */
  public List<RaftGroup> groupsOf(ClusterKey cluster) {
    Optional<RaftCluster> found = cluster(cluster);
    return naming(cluster).stream()
        .filter(group -> found.filter(one -> mayLiveOn(one, group)).isPresent())
        .toList();
  }

  /**
   * Whether the cluster looks after the group. Anybody may make a RaftGroup that names any cluster:
   * one that it does not take must not hold up anything there.
   */
  public static boolean mayLiveOn(RaftCluster cluster, RaftGroup group) {
    return GroupPlan.isBootstrapped(group)
        || cluster
            .getSpec()
            .allows(cluster.getMetadata().getNamespace(), group.getMetadata().getNamespace());
  }

  /** All that name the cluster, also those that it does not take. */
  public Set<ResourceID> groupIdsOf(ClusterKey cluster) {
    return naming(cluster).stream().map(ResourceID::fromResource).collect(Collectors.toSet());
  }

  private List<RaftGroup> naming(ClusterKey cluster) {
    IndexerResourceCache<RaftGroup> cache = groups;
    return cache == null ? List.of() : cache.byIndex(BY_CLUSTER, cluster.toString());
  }

  /** Whether a RaftGroup has this id in its status. */
  public boolean hasGroup(ClusterKey cluster, int groupId) {
    IndexerResourceCache<RaftGroup> cache = groups;
    return cache != null && !cache.byIndex(BY_ID, idKey(cluster, groupId)).isEmpty();
  }

  /**
   * Whether a RaftGroup of the namespace still has to start from a backup of this name; true until
   * all are known. Any RaftBackup counts, since several may read the same storage.
   */
  public boolean awaitsBackup(String namespace, String name) {
    return !markFull || !groups.byIndex(BY_AWAITED_BACKUP, namespace + "/" + name).isEmpty();
  }

  /** An older RaftGroup of the same cluster with this id in its status. */
  public Optional<GroupName> earlierClaim(RaftGroup group, int groupId) {
    IndexerResourceCache<RaftGroup> cache = groups;
    return cache == null
        ? Optional.empty()
        : cache.byIndex(BY_ID, idKey(GroupPlan.cluster(group), groupId)).stream()
            .filter(other -> AGE.compare(other, group) < 0)
            .findFirst()
            .map(GroupPlan::name);
  }

  public long highestGroupId(ClusterKey cluster) {
    return groupsOf(cluster).stream()
        .flatMap(group -> GroupPlan.of(group).stream())
        .mapToLong(GroupPlan::groupId)
        .max()
        .orElse(0);
  }
}
