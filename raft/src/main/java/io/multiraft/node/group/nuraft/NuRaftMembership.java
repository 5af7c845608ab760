package io.multiraft.node.group.nuraft;

import io.multiraft.node.group.loop.GroupEventLoop;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.raft.MembershipChange;
import io.multiraft.node.raft.MembershipResult;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.raft.core.RaftLog;
import io.multiraft.node.wire.ConfigEntries;
import io.multiraft.node.wire.FrameException;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RemoveServer;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles membership changes requested by NuRaft servers and clients, in the way they expect (wire
 * protocol, sections 8.5 and 9): one server joins or leaves at a time. Used on the group's event
 * loop.
 */
public final class NuRaftMembership {
  private static final Logger LOG = LoggerFactory.getLogger(NuRaftMembership.class);

  private final NodeRef self;
  private final ReplicaHandle group;
  private final RaftCore core;
  private final RaftLog log;
  private final GroupEventLoop loop;
  private final PeerConnections peers;
  private final NuRaftLink link;
  private final RaftConfig config;
  private NuRaftJoin joining;
  private NuRaftLeave leaving;
  private ClusterConfig connectedFor;
  private final Set<Integer> lostLogs = new HashSet<>(0);
  private boolean stopped;

  public NuRaftMembership(
      ReplicaHandle group,
      RaftCore core,
      GroupEventLoop loop,
      NodeRef self,
      PeerConnections peers,
      RaftConfig config,
      NuRaftLink link) {
    this.self = self;
    this.group = group;
    this.core = core;
    this.log = group.log();
    this.loop = loop;
    this.peers = peers;
    this.link = link;
    this.config = config;
  }

  /** Starts to add or remove a server; returns the result code of the response. */
  public ResultCode handle(RequestFrame request) {
    if (request.entries().size() != 1) {
      return ResultCode.BAD_REQUEST;
    }
    LogEntry entry = request.entries().get(0);
    try {
      return request.type() == MessageType.ADD_SERVER_REQUEST
          ? add(entry)
          : remove(RemoveServer.fromBytes(entry.payload()).serverId());
    } catch (FrameException e) {
      return ResultCode.BAD_REQUEST;
    }
  }

  private boolean leads() {
    return core.role() == Role.LEADER && core.transferTarget() == Role.NO_LEADER;
  }

  private ResultCode add(LogEntry entry) {
    if (entry.type() != EntryType.CLUSTER_SERVER) {
      return ResultCode.BAD_REQUEST;
    }
    ServerConfig server = ConfigEntries.serverFromBytes(entry.payload());
    if (server.serverId() < 0 || server.priority() < 0 || server.endpoint().isEmpty()) {
      return ResultCode.BAD_REQUEST;
    } else if (!leads()) {
      return ResultCode.NOT_LEADER;
    } else if (core.config().server(server.serverId()).isPresent()) {
      return ResultCode.SERVER_ALREADY_EXISTS;
    } else if (core.hasUncommittedConfig()) {
      return ResultCode.CONFIG_CHANGING;
    } else if (joining != null) {
      return ResultCode.SERVER_IS_JOINING;
    }
    joining = new NuRaftJoin(this, server, core.term());
    joining.begin();
    return ResultCode.OK;
  }

  private ResultCode remove(int serverId) {
    if (!leads()) {
      return ResultCode.NOT_LEADER;
    } else if (leaving != null) {
      return ResultCode.SERVER_IS_LEAVING;
    } else if (core.hasUncommittedConfig()) {
      return ResultCode.CONFIG_CHANGING;
    } else if (serverId == group.serverId()) {
      return ResultCode.CANNOT_REMOVE_LEADER;
    }
    Optional<ServerConfig> server = core.config().server(serverId);
    if (server.isEmpty()) {
      return ResultCode.SERVER_NOT_FOUND;
    }
    leaving = new NuRaftLeave(this, server.get(), core.term());
    leaving.begin();
    return ResultCode.OK;
  }

  /**
   * Continues pending changes or ends them after a loss of leadership, promotes new members that
   * have caught up (wire protocol, section 9.1, step 6), and upgrades the configuration once no
   * NuRaft peer is left.
   */
  public void check(long nowNanos) {
    if (joining != null) {
      joining.check(nowNanos);
    }
    if (leaving != null) {
      leaving.check(nowNanos);
    }
    if (core.hasNuRaftServer() && !core.config().equals(connectedFor)) {
      connectedFor = core.config();
      connect();
    }
    if (core.hasNuRaftServer() && core.role() == Role.LEADER) {
      core.config().servers().forEach(this::checkLostLog);
    }
    if (core.hasNuRaftServer() && core.role() == Role.LEADER && !core.hasUncommittedConfig()) {
      for (MembershipChange change : automaticChanges()) {
        if (change(change) instanceof MembershipResult.Started) {
          break;
        }
      }
    }
  }

  private void checkLostLog(ServerConfig server) {
    int serverId = server.serverId();
    if (!core.hasLostLog(serverId)) {
      if (lostLogs.remove(serverId)) {
        log("has recovered its log", server);
      }
    } else if (lostLogs.add(serverId)) {
      LOG.warn(
          "{}: server {} at {} has lost acknowledged entries. They are being replicated again;"
              + " until then the group tolerates one failure less. If its log store is not durable,"
              + " remove the server and add one with a new id",
          group,
          serverId,
          server.endpoint());
    }
  }

  /**
   * Connects early: a member that receives a TimeoutNow must send its vote requests before the
   * others miss the leader's heartbeats.
   */
  private void connect() {
    for (ServerConfig server : connectedFor.servers()) {
      if (server.serverId() != group.serverId()) {
        peers.connectEarly(server.endpoint());
      }
    }
  }

  /** The changes that a leader makes on its own; some may not be possible yet. */
  private List<MembershipChange> automaticChanges() {
    List<ServerConfig> servers = core.config().servers();
    List<MembershipChange> promotions =
        servers.stream()
            .filter(server -> server.newJoiner() && !server.learner())
            .<MembershipChange>map(server -> new MembershipChange.Promote(server.serverId()))
            .toList();
    if (!promotions.isEmpty()) {
      return promotions;
    }
    // After the last NuRaft peer has left, record the nodes of all members, which lifts the
    // restrictions of mixed groups.
    List<MembershipChange> identified = new ArrayList<>();
    for (ServerConfig server : servers) {
      if (NodeRef.fromAux(server.aux()).isEmpty()) {
        Optional<NodeRef> node =
            server.serverId() == group.serverId()
                ? Optional.of(self)
                : peers.nodeAt(server.endpoint());
        if (node.isEmpty()) {
          return List.of();
        }
        identified.add(new MembershipChange.Identify(server.serverId(), node.get()));
      }
    }
    return identified;
  }

  public boolean isIdle() {
    return joining == null && leaving == null;
  }

  void ended(NuRaftJoin join) {
    joining = joining == join ? null : joining;
  }

  void ended(NuRaftLeave leave) {
    leaving = leaving == leave ? null : leaving;
  }

  /** Proposes a change of the current configuration. */
  MembershipResult change(MembershipChange change) {
    MembershipResult result =
        core.changeMembership(core.config().logIndex(), change, loop.nanoTime());
    if (result instanceof MembershipResult.Started) { // else the loop would ask again at once
      loop.markDirty(group);
    }
    return result;
  }

  RaftCore core() {
    return core;
  }

  long nanoTime() {
    return loop.nanoTime();
  }

  /** Number of entries that a server may lack when it is promoted. */
  int maxLagEntries() {
    return config.limits().maxPromotionLagEntries();
  }

  long heartbeatNanos() {
    return config.heartbeatNanos();
  }

  boolean leads(long term) {
    return !stopped && core.role() == Role.LEADER && core.term() == term;
  }

  /**
   * Sends a request of this leader about its members.
   *
   * @param answered handles the response, on the loop
   * @param failed called on the loop if there is no response
   */
  void send(
      ServerConfig to,
      MessageType type,
      List<LogEntry> entries,
      Consumer<ResponseFrame> answered,
      Runnable failed) {
    RequestFrame request =
        RequestFrame.legacy(
            type,
            group.serverId(),
            to.serverId(),
            core.term(),
            0,
            log.lastIndex(),
            core.commitIndex(),
            entries);
    link.send(
        peers,
        to,
        request,
        new PeerResponse() {
          @Override
          public void onResponse(ResponseFrame response) {
            loop.execute(
                group,
                () -> {
                  if (response.isRefusal()) {
                    failed.run();
                  } else {
                    answered.accept(response);
                  }
                });
          }

          @Override
          public void onFailure(boolean surelyNotSent) {
            loop.execute(group, failed);
          }
        });
  }

  void log(String what, ServerConfig server) {
    LOG.info("{}: server {} at {}: {}", group, server.serverId(), server.endpoint(), what);
  }

  public void stop() {
    stopped = true;
    joining = null;
    leaving = null;
  }
}
