package io.multiraft.node.group.manager;

import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.port.shared.RaftCaller;
import io.multiraft.node.port.shared.RaftGroupDispatcher;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.wire.GroupInfo;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A replica on disk that has failed, or has no state machine yet. It reports that the group exists,
 * so that it is not bootstrapped again elsewhere, and refuses everything else.
 *
 * @param spec empty if it was lost by damage
 */
record UnstartedReplica(Optional<GroupSpec> spec) implements RaftGroupDispatcher.Handler {
  private static final ClusterConfig UNKNOWN = ClusterConfig.initial(List.of());

  @Override
  public void onRequest(RequestFrame request, RaftCaller caller, Responder responder) {
    if (request.type() == MessageType.GROUP_INFO_REQUEST) {
      GroupInfo info =
          new GroupInfo(
              OptionalInt.empty(),
              spec.map(GroupSpec::initialConfig).orElse(UNKNOWN),
              spec.map(GroupSpec::starters).orElse(UNKNOWN));
      int serverId = spec.map(GroupSpec::joinServerId).orElse(0);
      responder.respond(
          ResponseFrame.to(request, serverId, 0, 0, false).withContext(info.toBytes()));
    } else if (request.isExtended()) {
      responder.respond(ResponseFrame.refusal(request, ResultCode.UNKNOWN_GROUP));
    } else {
      responder.drop(); // NuRaft peers do not know this result code
    }
  }
}
