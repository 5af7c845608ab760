package io.multiraft.operator.status;

import java.util.Locale;

/** Why a condition is what it is. Each reason has one sentence, which is a format. */
public enum Reason {
  // Both resources
  PAUSED("Paused", "spec.paused is true: the operator makes no changes until it is false."),
  CURRENT("Current", "Everything runs as the spec says."),
  NO_PROBLEMS("NoProblems", "No problem is known."),
  UNRECOGNIZED_VALUE(
      "UnrecognizedValue",
      "This version of the operator does not support the value of %s and makes no changes."
          + " Upgrade the operator, or set a supported value."),

  // RaftCluster
  ALL_NODES_READY("AllNodesReady", "All %d nodes are ready."),
  NODES_NOT_READY("NodesNotReady", "%d of %d nodes are ready; waiting for %s."),
  MAJORITY_READY("MajorityReady", "More than half of the nodes are ready."),
  MAJORITY_NOT_READY("MajorityNotReady", "Only %d of %d nodes are ready, fewer than a majority."),
  OBJECTS_PENDING("ObjectsPending", "The StatefulSet is being created or updated."),
  ROLLING_OUT("RollingOut", "%d of %d nodes run the current pod template; %s."),
  ROLLOUT_BLOCKED("RolloutBlocked", "%d of %d nodes run the current pod template; %s."),
  STORAGE_SIZE_DIFFERS("StorageSizeDiffers", "Cannot expand volumes to %s: %s"),
  GROWING_VOLUMES("GrowingVolumes", "Expanding volumes to %s; waiting for %s."),
  SCALE_DOWN_BLOCKED(
      "ScaleDownBlocked",
      "Cannot scale down to %d nodes (%d are running): more nodes are needed by %s. Raise"
          + " spec.replicas, or lower spec.voters or spec.learners of these groups."),
  SCALING_DOWN("ScalingDown", "Removing %s: %s."),
  NODES_UNREACHABLE("NodesUnreachable", "The operator cannot connect to %s."),
  DISK_NEARLY_FULL(
      "DiskNearlyFull",
      "The disk of %s is nearly full, so writes are refused there. Raise spec.storage.size."),
  ORPHANED_GROUPS(
      "OrphanedGroups",
      "Nodes have groups without a RaftGroup: %s. The remains of deleted groups are"
          + " removed automatically. Others are retained, closed to clients. To restore one, set"
          + " spec.adopt in a new RaftGroup. To delete one, add it to spec.discardedGroups of"
          + " the RaftCluster; 'kubectl raft discard' deletes all."),
  OBJECT_REFUSED("ObjectRefused", "The API server refused %s: %s"),
  NAME_TAKEN("NameTaken", "%s already exists and has another owner; rename or remove it."),
  TOKEN_MISSING(
      "TokenMissing",
      "Secret %s must have the cluster's token in the key 'token', as one line of"
          + " printable ASCII characters."),
  TLS_SECRET_UNUSABLE("TlsSecretUnusable", "Cannot use Secret %s for TLS: %s."),
  VOLUME_DELETED(
      "VolumeDeleted",
      "The volume claim of %s was deleted, and its data goes as soon as the pod ends. Back up the"
          + " groups, then delete these pods, one at a time."),
  VOLUME_OUT_OF_REACH("VolumeOutOfReach", "%s cannot run: %s. %s."),
  OLD_DISK(
      "OldDisk",
      "Other nodes refuse %s: its disk is an old copy, as after restoring a volume from a"
          + " snapshot. %s."),
  PODS_REFUSED(
      "PodsRefused",
      "Kubernetes cannot create the pods %s; see the events in 'kubectl describe"
          + " statefulset/%s'."),
  PODS_FAILING("PodsFailing", "Pods are not running: %s."),
  SCALING("Scaling", "Waiting for %d nodes to be ready."),

  // RaftGroup
  ALL_MEMBERS_READY("AllMembersReady", "All %d members serve."),
  MEMBERS_NOT_READY("MembersNotReady", "%d of %d members serve; waiting for %s."),
  MAJORITY_SERVES("MajorityServes", "A majority of the members serves, and there is a leader."),
  NO_LEADER("NoLeader", "No reachable member knows a leader."),
  QUORUM_LOST(
      "QuorumLost",
      "Only %d of %d members are reachable, fewer than a majority, so the group is"
          + " unavailable. Bring back these nodes with their volumes: %s. Only if they are"
          + " permanently lost, see spec.recovery."),
  NOT_BOOTSTRAPPED("NotBootstrapped", "The group's members have not been created yet."),
  BOOTSTRAPPING("Bootstrapping", "Creating the group on %s."),
  CLUSTER_NOT_FOUND(
      "ClusterNotFound", "RaftCluster %s does not exist; waiting until it is created."),
  NAMESPACE_NOT_ALLOWED(
      "NamespaceNotAllowed",
      "RaftCluster %s does not accept groups from this namespace; add %s to its"
          + " spec.allowedNamespaces."),
  NAME_RESERVED(
      "NameReserved",
      "The host name '%2$s' is reserved for all groups of RaftCluster %1$s. Create the"
          + " RaftGroup with another name."),
  CLUSTER_DELETING("ClusterDeleting", "RaftCluster %s is being deleted."),
  WAITING_FOR_NODES("WaitingForNodes", "Waiting for nodes to report which groups they have: %s."),
  INSUFFICIENT_NODES(
      "InsufficientNodes",
      "%d voters need as many nodes, but only %d can host a member. The group was not"
          + " created."),
  TOO_FEW_NODES(
      "TooFewNodes",
      "%d voters and %d learners need a node each, but there are nodes for only %d"
          + " members. Raise spec.replicas of the RaftCluster."),
  ZONES_IGNORED(
      "ZonesIgnored",
      "Cannot spread members by %s: the cluster's pods do not have this label, and the"
          + " operator may not read it from Kubernetes nodes (chart value rbac.readNodes)."),
  LEARNERS_DIFFER("LearnersDiffer", "%d of %d learners serve; spec.learners is %d."),
  QUOTA_DIFFERS("QuotaDiffers", "The group's quota is %d bytes; spec.quotaBytes is %d."),
  ADOPT_NOT_FOUND(
      "AdoptNotFound",
      "No node has group %d with uid %s; see status.retainedGroups of the RaftCluster."),
  ADOPT_REFUSED(
      "AdoptRefused",
      "Group %d is %s; only a RaftGroup with this name and namespace can adopt it."),
  FORMER_GROUP_KEPT(
      "FormerGroupKept",
      "Nodes still have the data of an earlier RaftGroup with this name, closed to"
          + " clients. To restore it, delete this RaftGroup and its data, and create it again"
          + " with 'adopt: %1$s' in its spec. To delete the earlier data, add '%1$s' to"
          + " spec.discardedGroups of RaftCluster %2$s."),
  GROUP_IDS_EXHAUSTED(
      "GroupIdsExhausted",
      "The RaftCluster has used all 2147483647 group ids. Create another one."),
  GROUP_ID_DISPUTED(
      "GroupIdDisputed",
      "The group was not created: its status has group id %d, but %s. Delete this"
          + " RaftGroup and create it again."),
  BOOTSTRAP_REFUSED("BootstrapRefused", "%s refused to create its member: %s"),
  MEMBER_MISSING(
      "MemberMissing",
      "The member on %s was removed, but not by the operator. A new member replaces it."),
  MEMBER_FAILED("MemberFailed", "The member on %s has failed: %s"),
  NO_SPACE(
      "NoSpace",
      "The group has reached spec.quotaBytes and refuses writes. Raise the quota, or"
          + " delete keys, compact, and run 'etcdctl alarm disarm'."),
  SPACE_LOW(
      "SpaceLow",
      "About %d %% of spec.quotaBytes is used; at 100 %% the group refuses writes. Raise"
          + " the quota, or delete keys and compact."),
  MEMBER_LOST("MemberLost", "%s has a new disk, so the group's member on it is lost."),
  MEMBER_UNREACHABLE("MemberUnreachable", "The operator cannot connect to %s."),
  LOST_MEMBERS_REFUSED(
      "LostMembersRefused", "Cannot continue without the members that are declared lost: %s."),
  LOST_MEMBER_RUNS(
      "LostMemberRuns",
      "Member %d is declared lost, but runs on %s. Remove the list of lost members, or the next"
          + " outage may start a recovery and lose writes."),
  VOTERS_DIFFER("VotersDiffer", "The group has %d voters; spec.voters is %d."),
  CLUSTER_PAUSED("ClusterPaused", "The members have to change, but RaftCluster %s is paused."),
  CHANGING_MEMBERS("ChangingMembers", "Changing members: %s."),
  REPLACING_MEMBER("ReplacingMember", "Replacing the lost member on %s: %s."),
  NO_SPARE_NODE(
      "NoSpareNode",
      "Cannot replace the lost member on %s: no other node can host it. Bring the node"
          + " back, or add one: kubectl scale rcl/%s --replicas=N"),
  NODE_DRAINED(
      "NodeDrained",
      "Cannot create a member on %1$s, which is drained. Run 'kubectl raft undrain %1$s'."),
  NODE_LEAVING(
      "NodeLeaving",
      "Cannot remove %s: no other node can host the group's member. Raise spec.replicas of"
          + " the RaftCluster, or lower spec.voters."),
  SERVICE_NAME_TAKEN(
      "ServiceNameTaken",
      "Service %s already exists and does not belong to this group. Rename or remove it,"
          + " or set spec.service.enabled to false."),
  CLIENTS_DIFFER("ClientsDiffer", "The group does not have the clients in spec.clients yet: %s."),
  CLIENTS_NEED_TLS(
      "ClientsNeedTls",
      "spec.clients needs TLS, but RaftCluster %s has spec.tls.mode Disabled: anyone who"
          + " can connect to its port can read and write the group."),
  RESTORING("Restoring", "Restoring backup %s on %s."),
  RESTORE_FAILED("RestoreFailed", RESTORING.sentence + " " + Reason.WILL_RETRY),
  WAITING_FOR_UPLOAD(
      "WaitingForUpload",
      "Waiting for data on %2$s. Send an etcd snapshot or a backup: kubectl raft import"
          + " %1$s FILE"),
  BACKUP_NOT_FOUND("BackupNotFound", "No backup to restore: %s."),
  BACKUPS_UNKNOWN("BackupsUnknown", "Cannot tell yet whether there is a backup to restore: %s."),
  UNRELATED_BACKUPS(
      "UnrelatedBackups",
      "RaftBackup %1$s has backups of several unrelated groups. The newest backup is %2$s;"
          + " the last ones of the other groups are %3$s. Delete those that you do not need from"
          + " the storage, or create this RaftGroup again with one of them in"
          + " spec.restoreFrom.name."),

  // RaftBackup
  BACKUP_STORED("BackupStored", "The newest backup is %s, with revision %d."),
  NO_BACKUP_YET("NoBackupYet", "No backup is stored yet."),
  STORAGE_READY("StorageReady", "The storage is reachable; backups are taken on schedule."),
  BACKUP_DUE("BackupDue", "The backup has not been taken yet."),
  PREFIX_TAKEN(
      "PrefixTaken",
      "Another RaftBackup, here or in another Kubernetes cluster, stores backups under this prefix of the bucket. They can"
          + " be restored here, but no backup is taken or deleted. Create a RaftBackup with"
          + " another spec.s3.prefix or, if the other no longer exists, delete the object"
          + " owner.json."),
  BACKING_UP("BackingUp", "The group is being backed up."),
  BACKUP_FAILED("BackupFailed", Reason.WILL_RETRY),
  OLD_BACKUPS_STAY(
      "OldBackupsStay",
      "The newest backup is stored, but old ones cannot be deleted: %s. The next backup"
          + " tries again."),
  GROUP_NOT_FOUND(
      "GroupNotFound",
      "RaftGroup %s does not exist in this namespace; waiting until it is created."),
  BAD_SCHEDULE(
      "BadSchedule",
      "Invalid spec.schedule '%s' (minute, hour, day of month, month, day of week): %s");

  private static final String WILL_RETRY = "The last attempt failed and will be retried: %s.";

  private final String text;
  private final String sentence;

  Reason(String text, String sentence) {
    this.text = text;
    this.sentence = sentence;
  }

  /** As written in the resource: one CamelCase word. */
  public String text() {
    return text;
  }

  /** The sentence for people. */
  public String sentence(Object... arguments) {
    return String.format(Locale.ROOT, sentence, arguments);
  }
}
