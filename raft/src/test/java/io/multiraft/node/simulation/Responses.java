package io.multiraft.node.simulation;

import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.wire.ResponseFrame;
import java.util.ArrayList;
import java.util.List;

/** Collects what a member responds to a test's request. */
final class Responses implements Responder {
  final List<ResponseFrame> given = new ArrayList<>();

  @Override
  public void respond(ResponseFrame response) {
    given.add(response);
  }

  @Override
  public void drop() {
    throw new AssertionError("the request is dropped");
  }
}
