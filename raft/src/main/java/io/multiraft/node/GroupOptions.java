package io.multiraft.node;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Options of {@link RaftLauncher#addGroup}.
 *
 * @param name name in logs and for clients that select a group by name; default {@code group-<id>}
 * @param namespace the name's namespace; default {@code default}
 * @param uid distinguishes groups that used the same id at different times; default {@code
 *     group-<id>}
 * @param startTimeoutMillis how long to wait for the nodes of the other members before the group is
 *     started; default ten minutes
 * @param joinServerId the server id of a member that joins an existing group; if empty, the members
 *     start a new group together
 * @param logStorage stores this member's log instead of the node's own log. It cannot be changed
 *     later, and must be given again after each restart
 */
public record GroupOptions(
    String name,
    String namespace,
    String uid,
    long startTimeoutMillis,
    OptionalInt joinServerId,
    Optional<LogStorage> logStorage) {
  private static final long DEFAULT_START_TIMEOUT_MILLIS = 600_000;
  private static final Pattern DEFAULT_UID = Pattern.compile("group-[0-9]+");

  public GroupOptions {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(namespace, "namespace");
    Objects.requireNonNull(uid, "uid");
    Objects.requireNonNull(joinServerId, "joinServerId");
    Objects.requireNonNull(logStorage, "logStorage");
  }

  /** Options for a new group with this id. */
  public static GroupOptions of(int groupId) {
    String name = "group-" + groupId;
    return new GroupOptions(
        name, "default", name, DEFAULT_START_TIMEOUT_MILLIS, OptionalInt.empty(), Optional.empty());
  }

  /** Whether these options were made for a group with another id, which must be a mistake. */
  boolean isOfOtherGroup(int groupId) {
    return DEFAULT_UID.matcher(uid).matches() && !uid.equals(of(groupId).uid());
  }

  /** Returns a copy with this name. */
  public GroupOptions named(String other) {
    return new GroupOptions(other, namespace, uid, startTimeoutMillis, joinServerId, logStorage);
  }

  /** Returns a copy with this namespace. */
  public GroupOptions inNamespace(String other) {
    return new GroupOptions(name, other, uid, startTimeoutMillis, joinServerId, logStorage);
  }

  /** Returns a copy with this uid. */
  public GroupOptions withUid(String other) {
    return new GroupOptions(name, namespace, other, startTimeoutMillis, joinServerId, logStorage);
  }

  /** Returns a copy with this timeout for the nodes of the other members. */
  public GroupOptions withStartTimeoutMillis(long millis) {
    return new GroupOptions(name, namespace, uid, millis, joinServerId, logStorage);
  }

  /**
   * Returns a copy for a member that joins an existing group. Add it on its node first, then to the
   * group with {@link RaftServer#addMember}. It is passive until the leader has replicated that
   * change to it. A member that is on disk keeps its id until {@link RaftLauncher#deleteMember}.
   *
   * @param serverId an id that the group has never used
   */
  public GroupOptions joiningAs(int serverId) {
    return new GroupOptions(
        name, namespace, uid, startTimeoutMillis, OptionalInt.of(serverId), logStorage);
  }

  /** Returns a copy that stores this member's log in {@code storage}. */
  public GroupOptions withLogStorage(LogStorage storage) {
    return new GroupOptions(
        name, namespace, uid, startTimeoutMillis, joinServerId, Optional.of(storage));
  }
}
