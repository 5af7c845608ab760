package io.multiraft.node.etcd;

import io.grpc.Status;
import io.grpc.StatusException;

/** This node has no running member of the group, but another node may have one. */
final class GroupNotHereException extends StatusException {
  private static final long serialVersionUID = 1;

  private final String group;

  /**
   * @param status the client's status if no other node has one
   * @param group the group's name or id
   */
  GroupNotHereException(Status status, String group) {
    super(status);
    this.group = group;
  }

  /** Thrown for each forwarded call, where a stack trace would be the largest cost. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  String group() {
    return group;
  }
}
