package io.multiraft.node.port.shared;

import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.function.IntFunction;

/**
 * Routes Raft requests to groups by group id. Thread-safe; routing takes no lock. A request for a
 * group that is not on this node is answered with the reason (wire protocol, section 12.2).
 */
public final class RaftGroupDispatcher {
  /** Handles the requests of one group, on the event loop of the connection. Must not block. */
  @FunctionalInterface
  public interface Handler {
    /** Handles a request. Must use the responder exactly once, now or later. */
    void onRequest(RequestFrame request, RaftCaller caller, Responder responder);
  }

  private final GroupTable<Handler> groups = new GroupTable<>();
  private final int plainGroupId;
  private final IntFunction<ResultCode> absence;
  private volatile Handler node = (request, caller, responder) -> responder.drop();

  /**
   * Creates a dispatcher without groups.
   *
   * @param absence returns why a group is not on this node: unknown or removed
   */
  public RaftGroupDispatcher(IntFunction<ResultCode> absence) {
    this(absence, 0);
  }

  /**
   * Creates a dispatcher without groups.
   *
   * @param plainGroupId group of frames without a group id, which NuRaft servers send
   */
  public RaftGroupDispatcher(IntFunction<ResultCode> absence, int plainGroupId) {
    this.plainGroupId = plainGroupId;
    this.absence = absence;
  }

  /**
   * Registers a group's handler.
   *
   * @throws IllegalStateException if the group is already registered
   */
  public synchronized void register(int groupId, Handler handler) {
    if (contains(groupId)) {
      throw new IllegalStateException("group " + groupId + " is already registered");
    }
    groups.put(groupId, handler);
  }

  /** Replaces a group's handler. */
  public synchronized void replace(int groupId, Handler handler) {
    if (!contains(groupId)) {
      throw new IllegalStateException("group " + groupId + " is not registered");
    }
    groups.put(groupId, handler);
  }

  /** Removes a group. Returns whether it was registered. */
  public synchronized boolean deregister(int groupId) {
    return groups.remove(groupId);
  }

  /** Sets the handler of requests between nodes that belong to no group. */
  public void registerNode(Handler handler) {
    node = handler;
  }

  /** Whether a group is registered. */
  public boolean contains(int groupId) {
    return groups.get(groupId) != null;
  }

  /** Whether the request's group is registered. */
  boolean contains(RequestFrame request) {
    return contains(groupOf(request));
  }

  /** Whether NuRaft servers, which know no group ids, may be members of this group. */
  boolean isPlain(int groupId) {
    return groupId == plainGroupId;
  }

  private int groupOf(RequestFrame request) {
    return request.isExtended() ? request.groupId() : plainGroupId;
  }

  /** Passes a request to its group, or answers why the group is not on this node. */
  public void dispatch(RequestFrame request, RaftCaller caller, Responder responder) {
    if (request.type().isNodeLevel()) {
      node.onRequest(request, caller, responder);
      return;
    }
    int groupId = groupOf(request);
    Handler handler = groups.get(groupId);
    if (handler == null) {
      responder.respond(ResponseFrame.refusal(request, absence.apply(groupId)));
      return;
    }
    handler.onRequest(request, caller, responder);
  }
}
