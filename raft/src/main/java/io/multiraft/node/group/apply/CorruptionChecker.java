package io.multiraft.node.group.apply;

import io.multiraft.node.port.shared.PeerConnections;
import io.multiraft.node.port.shared.PeerResponse;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.Role;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.raft.core.RaftCore;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.StateDiffersRequest;
import io.multiraft.node.wire.StateHashRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares state hashes of a group's members, to find replicas that have diverged through a bug or
 * a bad disk. The leader compares the window before its newest one, which the others have applied
 * by then; a replica that differs from the majority stops. Used on the group's event loop.
 */
public final class CorruptionChecker {
  private static final Logger LOG = LoggerFactory.getLogger(CorruptionChecker.class);
  private static final int REMEMBERED_WINDOWS = 8;

  private final int groupId;
  private final int serverId;
  private final RaftCore core;
  private final PeerConnections peers;
  private final Consumer<Runnable> whileRunning;
  private final Consumer<String> onDivergence;
  private final Deque<WindowHash> windows = new ArrayDeque<>();
  private Round round;

  /**
   * @param whileRunning runs actions on the group's event loop, unless the replica has stopped
   * @param onDivergence called with the reason if this replica differs from the majority
   */
  public CorruptionChecker(
      int groupId,
      int serverId,
      RaftCore core,
      PeerConnections peers,
      Consumer<Runnable> whileRunning,
      Consumer<String> onDivergence) {
    this.groupId = groupId;
    this.serverId = serverId;
    this.core = core;
    this.peers = peers;
    this.whileRunning = whileRunning;
    this.onDivergence = onDivergence;
  }

  /** Records the hash of an applied window; a leader starts a comparison. */
  public void onWindowApplied(WindowHash window) {
    WindowHash before = windows.peekLast();
    windows.add(window);
    if (windows.size() > REMEMBERED_WINDOWS) {
      windows.remove();
    }
    if (before != null && core.role() == Role.LEADER) {
      round = new Round(before, core.config());
      round.start();
    }
  }

  private Optional<WindowHash> window(long firstIndex, long lastIndex) {
    return windows.stream().filter(known -> known.isOf(firstIndex, lastIndex)).findFirst();
  }

  /** Answers another member's request for a hash. */
  public void onHashRequest(RequestFrame frame, Responder responder) {
    StateHashRequest request = StateHashRequest.from(frame);
    OptionalLong hash =
        window(request.firstIndex(), request.lastIndex())
            .filter(known -> known.format() == request.format())
            .map(known -> OptionalLong.of(known.hash()))
            .orElse(OptionalLong.empty());
    responder.respond(StateHashRequest.answer(frame, serverId, core.term(), hash));
  }

  /** Handles a report that this replica differs from the majority. */
  public void onMismatchReport(RequestFrame frame, Responder responder) {
    StateDiffersRequest request = StateDiffersRequest.from(frame);
    // Members that a recovery has given up may have a history of their own.
    boolean isMember = core.config().server(frame.sourceId()).isPresent();
    Optional<WindowHash> differing =
        window(request.firstIndex(), request.lastIndex())
            .filter(known -> isMember && known.hash() != request.majorityHash());
    responder.respond(
        StateDiffersRequest.answer(frame, serverId, core.term(), differing.isPresent()));
    differing.ifPresent(own -> reportDivergence(own, request.majorityHash()));
  }

  private void reportDivergence(WindowHash own, long others) {
    onDivergence.accept(
        "its state differs from the majority: entries %d to %d have hash %x here and %x there"
            .formatted(own.firstIndex(), own.lastIndex(), own.hash(), others));
  }

  /** One comparison. */
  private final class Round {
    private final WindowHash own;
    private final ClusterConfig config;
    private final Map<Integer, Long> hashes = new HashMap<>();

    Round(WindowHash own, ClusterConfig config) {
      this.own = own;
      this.config = config;
      hashes.put(serverId, own.hash());
    }

    void start() {
      for (ServerConfig peer : config.servers()) {
        if (peer.serverId() != serverId) {
          StateHashRequest request =
              new StateHashRequest(own.firstIndex(), own.lastIndex(), own.format());
          send(
              peer,
              request.toFrame(serverId, peer.serverId(), core.term()),
              answer -> {
                OptionalLong hash = StateHashRequest.hash(answer);
                if (hash.isPresent() && round == this) {
                  onHash(peer, hash.getAsLong());
                }
              });
        }
      }
    }

    private void send(ServerConfig peer, RequestFrame frame, Consumer<ResponseFrame> then) {
      Optional<NodeRef> node = NodeRef.fromAux(peer.aux());
      if (node.isEmpty()) {
        return; // NuRaft peers cannot compare hashes
      }
      peers.send(
          peer.endpoint(),
          node,
          groupId,
          frame,
          new PeerResponse() {
            @Override
            public void onResponse(ResponseFrame response) {
              if (!response.isRefusal()) {
                whileRunning.accept(() -> then.accept(response));
              }
            }

            @Override
            public void onFailure(boolean surelyNotSent) {
              // The next window is compared again.
            }
          });
    }

    private void onHash(ServerConfig peer, long hash) {
      hashes.put(peer.serverId(), hash);
      Optional<Long> most = majorityHash();
      if (most.isPresent()) {
        for (ServerConfig member : config.servers()) {
          Long has = hashes.get(member.serverId());
          if (has != null && !has.equals(most.get())) {
            reportMismatch(member, most.get());
          }
        }
      } else if (hash != own.hash()) {
        LOG.error(
            "Group {}: members {} and {} differ after entries {} to {}; no majority known yet",
            groupId,
            serverId,
            peer.serverId(),
            own.firstIndex(),
            own.lastIndex());
      }
    }

    private Optional<Long> majorityHash() {
      Map<Long, Integer> voters = new HashMap<>();
      int count = 0;
      for (ServerConfig member : config.servers()) {
        if (member.isVoter()) {
          count++;
          Long hash = hashes.get(member.serverId());
          if (hash != null) {
            voters.merge(hash, 1, Integer::sum);
          }
        }
      }
      int all = count;
      return voters.entrySet().stream()
          .filter(entry -> entry.getValue() > all / 2)
          .map(Map.Entry::getKey)
          .findFirst();
    }

    private void reportMismatch(ServerConfig member, long most) {
      if (member.serverId() == serverId) {
        reportDivergence(own, most);
      } else {
        LOG.error(
            "Group {}: state of member {} differs from the majority; telling it to stop",
            groupId,
            member.serverId());
        StateDiffersRequest request =
            new StateDiffersRequest(own.firstIndex(), own.lastIndex(), most);
        send(member, request.toFrame(serverId, member.serverId(), core.term()), answer -> {});
      }
    }
  }
}
