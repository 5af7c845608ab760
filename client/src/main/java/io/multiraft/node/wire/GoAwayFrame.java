package io.multiraft.node.wire;

import java.util.List;

/** Tells which requests a stopping node has not handled (wire protocol, section 12.4). */
public final class GoAwayFrame {
  private GoAwayFrame() {}

  /** Returns the frame of a node that has handled no request with a higher id, and never will. */
  public static ResponseFrame of(long lastRequestId) {
    RequestFrame ping = RequestFrame.ofClient(MessageType.PING_REQUEST, 0, 0, List.of());
    return ResponseFrame.to(ping, 0, 0, lastRequestId, false);
  }

  /** Whether a response is such a frame. */
  public static boolean matches(ResponseFrame response) {
    return response.type() == MessageType.PING_RESPONSE
        && response.hasRequestId()
        && response.requestId() == 0;
  }

  /** Returns the highest id of a request that the node may have handled. */
  public static long lastRequestId(ResponseFrame goAway) {
    return goAway.nextIndex();
  }
}
