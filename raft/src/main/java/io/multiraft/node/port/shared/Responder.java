package io.multiraft.node.port.shared;

import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;

/** Sends the response to one request. Call one of its methods once, from any thread. */
public interface Responder {
  /** Sends the response. No effect if the connection is closed. */
  void respond(ResponseFrame response);

  /** Closes the connection without a response. */
  void drop();

  /**
   * Refuses a request that a member does not act on, without closing a connection that other groups
   * share. That of a NuRaft server is closed, as NuRaft does.
   */
  default void ignore(RequestFrame request) {
    respond(ResponseFrame.refusal(request, ResultCode.FORBIDDEN));
  }
}
