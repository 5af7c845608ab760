package io.multiraft.node.wire;

import java.util.Map;

/**
 * Result of a request (wire protocol, sections 3 and 12.2). Unknown codes are kept.
 *
 * @param value the number on the wire
 */
public record ResultCode(int value) {
  public static final ResultCode OK = new ResultCode(0);
  public static final ResultCode CANCELLED = new ResultCode(-1);
  public static final ResultCode TIMEOUT = new ResultCode(-2);
  public static final ResultCode NOT_LEADER = new ResultCode(-3);
  public static final ResultCode BAD_REQUEST = new ResultCode(-4);
  public static final ResultCode SERVER_ALREADY_EXISTS = new ResultCode(-5);
  public static final ResultCode CONFIG_CHANGING = new ResultCode(-6);
  public static final ResultCode SERVER_IS_JOINING = new ResultCode(-7);
  public static final ResultCode SERVER_NOT_FOUND = new ResultCode(-8);
  public static final ResultCode CANNOT_REMOVE_LEADER = new ResultCode(-9);
  public static final ResultCode SERVER_IS_LEAVING = new ResultCode(-10);
  public static final ResultCode TERM_MISMATCH = new ResultCode(-11);

  /** The node has never had a group with this id. */
  public static final ResultCode UNKNOWN_GROUP = new ResultCode(-100);

  /** The group was removed from the node. */
  public static final ResultCode REMOVED_GROUP = new ResultCode(-101);

  /** The member was removed; there may be a new one with a higher server id. */
  public static final ResultCode REMOVED_MEMBER = new ResultCode(-102);

  /** The node is overloaded; retry later. */
  public static final ResultCode BUSY = new ResultCode(-103);

  /** The received data is damaged; the sender should create it again. */
  public static final ResultCode DAMAGED = new ResultCode(-104);

  /** The client's certificate is for another group, or a member ignores another's request. */
  public static final ResultCode FORBIDDEN = new ResultCode(-105);

  private static final Map<Integer, String> NAMES =
      Map.ofEntries(
          Map.entry(0, "OK"),
          Map.entry(-1, "CANCELLED"),
          Map.entry(-2, "TIMEOUT"),
          Map.entry(-3, "NOT_LEADER"),
          Map.entry(-4, "BAD_REQUEST"),
          Map.entry(-5, "SERVER_ALREADY_EXISTS"),
          Map.entry(-6, "CONFIG_CHANGING"),
          Map.entry(-7, "SERVER_IS_JOINING"),
          Map.entry(-8, "SERVER_NOT_FOUND"),
          Map.entry(-9, "CANNOT_REMOVE_LEADER"),
          Map.entry(-10, "SERVER_IS_LEAVING"),
          Map.entry(-11, "TERM_MISMATCH"),
          Map.entry(-100, "UNKNOWN_GROUP"),
          Map.entry(-101, "REMOVED_GROUP"),
          Map.entry(-102, "REMOVED_MEMBER"),
          Map.entry(-103, "BUSY"),
          Map.entry(-104, "DAMAGED"),
          Map.entry(-105, "FORBIDDEN"));

  /**
   * Whether the group or member does not exist on the node. Check this first: such a response is
   * neither a rejection, an acknowledgement, a vote nor a sign of life.
   */
  public boolean isRefusal() {
    return value <= UNKNOWN_GROUP.value;
  }

  @Override
  public String toString() {
    return NAMES.getOrDefault(value, "code") + "(" + value + ")";
  }
}
