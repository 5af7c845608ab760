package io.multiraft.node.group;

/** Why a node refuses to change its groups. A retry without changes is refused again. */
public enum Refusal {
  /** The group id belongs to another uid. */
  OTHER_UID("other-uid"),
  /** The bootstrap list differs from the one that made the group. */
  OTHER_MEMBERS("other-members"),
  /** The list names another incarnation of this node. */
  OTHER_INCARNATION("other-incarnation"),
  /** The list does not name this node. */
  NOT_A_MEMBER("not-a-member"),
  /** The group or member was removed from this node. */
  TOMBSTONE("tombstone"),
  /** The node takes no new groups. */
  NODE_DRAINING("node-draining"),
  /** The node has never had this group. */
  UNKNOWN_GROUP("unknown-group"),
  /** A backup can only be restored into a new group. */
  GROUP_EXISTS("group-exists"),
  /** A backup is restored on the first member only. */
  NOT_THE_FIRST("not-the-first"),
  /** The group was removed from this node. */
  REMOVED_GROUP("removed-group"),
  /** Nothing is applied yet, so there is nothing to back up. */
  NOTHING_APPLIED("nothing-applied"),
  /** The group has a leader, which must make the change. */
  HAS_QUORUM("has-quorum"),
  /** The configuration has changed since the caller read it. */
  STALE_CONFIGURATION("stale-configuration"),
  /** The member does not lead the group. */
  NOT_LEADER("not-leader"),
  /** The embedding program has not provided the group's state machine yet. */
  NO_STATE_MACHINE("no-state-machine"),
  /** The group keeps its log in another storage. */
  OTHER_STORAGE("other-storage"),
  /** The embedding program has already started the group. */
  RUNS_ALREADY("runs-already"),
  /** No leader confirms that the member has left its group. */
  STILL_NEEDED("still-needed");

  private final String code;

  Refusal(String code) {
    this.code = code;
  }

  /** The code in the admin API. */
  public String code() {
    return code;
  }
}
