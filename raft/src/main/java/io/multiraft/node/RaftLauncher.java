package io.multiraft.node;

import io.multiraft.node.client.GroupReport;
import io.multiraft.node.embedded.MembershipUpdates;
import io.multiraft.node.embedded.RemovalCheck;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.manager.GroupManager;
import io.multiraft.node.log.file.NioFileLayer;
import io.multiraft.node.raft.NodeRef;
import io.multiraft.node.raft.ServerConfig;
import io.multiraft.node.runtime.GroupStateMachines;
import io.multiraft.node.runtime.MemberDiscovery;
import io.multiraft.node.runtime.MultiraftNode;
import io.multiraft.node.runtime.NodeServices;
import io.multiraft.node.runtime.PeerQueries;
import io.multiraft.node.runtime.PortServiceProvider;
import io.multiraft.node.runtime.PortServiceProvider.Protocols;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a node in the program's own process, with any number of Raft groups behind one port.
 *
 * <pre>{@code
 * RaftLauncher raft = RaftLauncher.initSharedPort(LauncherConfig.of(nodeConfig));
 * RaftServer orders = raft.addGroup(7, id -> new Orders(), members, GroupOptions.of(7)).get();
 * orders.append(command).thenAccept(result -> ...);
 * }</pre>
 *
 * <p>Acknowledged writes are on disk. <b>After a restart</b>, groups on disk do not start until
 * {@link #addGroup} provides their state machines again; the given members are then ignored. With
 * {@link LauncherConfig#withStateMachines}, all groups start at once. {@link
 * #groupsWithoutStateMachine} lists the groups that are still waiting. Remove those that are no
 * longer needed, since they prevent the node's log from being compacted.
 *
 * <p>Thread-safe. A process may have several launchers, each with its own port and directory.
 */
public final class RaftLauncher implements AutoCloseable {
  private final LauncherConfig config;
  private final GroupStateMachines factories;
  private final MultiraftNode node;

  /** Null until it is needed. */
  private PortServiceProvider provider;

  /**
   * A pending call of {@link #addGroup}.
   *
   * @param abort completes with the reason once the call must no longer wait for other nodes
   */
  private record Addition(
      CompletableFuture<RaftServer> result, CompletableFuture<RuntimeException> abort) {}

  private final Map<Integer, Addition> additions = new ConcurrentHashMap<>();

  private final MembershipUpdates membershipUpdates = new MembershipUpdates(this::askPeer);

  private final PeerQueries peerQueries = new PeerQueries(this::askPeer);

  /** Why no more groups can be created or changed; empty while they can. */
  private volatile Optional<RaftException> ended = Optional.empty();

  RaftLauncher(LauncherConfig config, LaunchOptions options) throws IOException {
    this.config = config;
    this.factories = new GroupStateMachines(config.stateMachines());
    this.node =
        MultiraftNode.start(
            config.node(),
            factories,
            services(options),
            options.threads(),
            this::failed,
            new NioFileLayer());
    factories.setMembers(node.groups()::byId);
  }

  private void failed(Throwable cause) {
    config.onFatal().orElse(MultiraftNode::halt).accept(cause);
    endDiscoveries("the node has failed: " + cause.getMessage());
  }

  /** Other nodes may answer after minutes or never, and this one will not need it. */
  private void endDiscoveries(String why) {
    RaftException stopped = new RaftException(RaftException.Reason.STOPPED, why);
    ended = Optional.of(stopped);
    additions.values().forEach(addition -> addition.abort().complete(stopped));
  }

  private NodeServices services(LaunchOptions options) throws IOException {
    Optional<PortService> first =
        config.services().stream().filter(service -> service != PortService.CLIENTS).findFirst();
    Protocols protocols =
        first.isPresent()
            ? provider("PortService." + first.get()).protocols(config, options.etcd())
            : Protocols.none();
    return new NodeServices(
        options.meters().map(protocols::withMetersIn).orElse(protocols),
        config.services().contains(PortService.CLIENTS),
        options.plainGroupId(),
        config.oldPeerMeta());
  }

  private synchronized PortServiceProvider provider(String wanted) {
    if (provider == null) {
      provider = PortServiceProvider.load(wanted);
    }
    return provider;
  }

  /**
   * Starts a node with a port for all its groups.
   *
   * @throws IOException if the directory or the port cannot be used, with a message for the user
   * @throws IllegalStateException if a service needs an artifact that the program lacks
   */
  public static RaftLauncher initSharedPort(LauncherConfig config) throws IOException {
    return new RaftLauncher(config, LaunchOptions.of(SINGLE_GROUP));
  }

  /** Starts a node in single-group mode with group {@link #SINGLE_GROUP}. */
  public static RaftLauncher init(
      LauncherConfig config,
      StateMachineFactory stateMachines,
      List<RaftMember> members,
      GroupOptions options,
      Duration timeout)
      throws IOException, InterruptedException, TimeoutException {
    return init(config, SINGLE_GROUP, stateMachines, members, options, timeout);
  }

  /**
   * Starts a node in single-group mode, in which frames without a group id belong to this group.
   * Waits until the group is created; the first time, this needs the nodes of all members.
   *
   * @param groupId the group's id. If it is unique in the application, the group can later move to
   *     a shared port by ordinary membership changes
   * @param timeout how long to wait for the group
   * @throws IOException if the directory or the port cannot be used
   * @throws TimeoutException if the group could not be created in time; the node is stopped
   * @throws RefusedException if the node refuses the group; the node is stopped
   */
  public static RaftLauncher init(
      LauncherConfig config,
      int groupId,
      StateMachineFactory stateMachines,
      List<RaftMember> members,
      GroupOptions options,
      Duration timeout)
      throws IOException, InterruptedException, TimeoutException {
    RaftLauncher launcher = new RaftLauncher(config, LaunchOptions.of(groupId));
    boolean running = false;
    try {
      launcher
          .addGroup(groupId, stateMachines, members, options)
          .get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
      running = true;
      return launcher;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException refused) {
        throw refused;
      }
      throw new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw launcher.notStarted(groupId, timeout);
    } finally {
      if (!running) {
        launcher.close();
      }
    }
  }

  private TimeoutException notStarted(int groupId, Duration timeout) {
    List<String> silent = peerQueries.unanswered();
    String cause = silent.isEmpty() ? "" : ": no answer from " + String.join(", ", silent);
    return new TimeoutException(
        "group %d did not start within %d ms%s".formatted(groupId, timeout.toMillis(), cause));
  }

  /** The default group of single-group mode. */
  public static final int SINGLE_GROUP = 0;

  /**
   * Creates this node's member of a group, or restarts it with this state machine if the group is
   * on disk. Call this on the node of each member, with the same members.
   *
   * @param groupId the group's id; 0 is reserved for peers without group ids
   * @param stateMachines creates an empty state machine; called again if one is discarded because
   *     it threw
   * @param members the initial members. When joining a group: some of its members, or none if they
   *     are NuRaft servers
   * @param options those of {@link GroupOptions#of} with the same id, changed as needed
   * @return the running member; fails with {@link RefusedException} if the node refuses it, for
   *     example because the group is already running or was removed
   */
  public CompletableFuture<RaftServer> addGroup(
      int groupId,
      StateMachineFactory stateMachines,
      List<RaftMember> members,
      GroupOptions options) {
    Objects.requireNonNull(stateMachines, "stateMachines");
    Objects.requireNonNull(options, "options");
    if (ended.isPresent()) {
      return CompletableFuture.failedFuture(ended.get());
    }
    Addition addition = new Addition(new CompletableFuture<>(), new CompletableFuture<>());
    if (additions.putIfAbsent(groupId, addition) != null) {
      return runsAlready(groupId);
    }
    boolean existed = node.groups().status(groupId).isPresent();
    // A member that was removed through the admin API has left its factory behind.
    if (factories.isRegistered(groupId) && existed) {
      additions.remove(groupId);
      addition.result().cancel(false); // a removal may wait for it
      return runsAlready(groupId);
    }
    factories.register(groupId, stateMachines);
    ended.ifPresent(addition.abort()::complete);
    node.groups()
        .start(
            groupId,
            options.uid(),
            options.logStorage(),
            () -> newGroup(groupId, members, options, addition))
        .whenComplete(
            (server, failure) -> {
              if (failure == null) {
                additions.remove(groupId);
                addition.result().complete(server);
              } else {
                if (existed || node.groups().byId(groupId).isEmpty()) {
                  factories.unregister(groupId); // else the admin API has created a group with it
                }
                additions.remove(groupId); // first, since the caller may try again at once
                addition.result().completeExceptionally(failure);
              }
            });
    return addition.result().copy(); // if the caller cancels the copy, the group is created anyway
  }

  private static CompletableFuture<RaftServer> runsAlready(int groupId) {
    return CompletableFuture.failedFuture(
        new RefusedException(
            Refusal.RUNS_ALREADY, "group " + groupId + " is already running or being created"));
  }

  private CompletableFuture<GroupSpec> newGroup(
      int groupId, List<RaftMember> members, GroupOptions options, Addition addition) {
    if (options.isOfOtherGroup(groupId)) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              Refusal.OTHER_UID,
              "the options are those of %s; group %d needs GroupOptions.of(%d)"
                  .formatted(options.uid(), groupId, groupId)));
    }
    CompletableFuture<List<ServerConfig>> located = resolveMembers(groupId, members, options);
    addition.abort().thenAccept(located::completeExceptionally);
    return located.thenApply(
        known ->
            new GroupSpec(
                groupId,
                options.uid(),
                options.name(),
                options.namespace(),
                "Retain",
                options.joinServerId().isPresent() ? GroupSpec.Mode.JOIN : GroupSpec.Mode.BOOTSTRAP,
                options.joinServerId().orElse(0),
                known));
  }

  /** Returns the members with their node ids, querying the nodes unless all are known. */
  private CompletableFuture<List<ServerConfig>> resolveMembers(
      int groupId, List<RaftMember> members, GroupOptions options) {
    List<RaftMember> known = members.stream().map(this::withNodeIfHere).toList();
    if (known.stream().allMatch(member -> member.node().isPresent())) {
      return CompletableFuture.completedFuture(
          known.stream().map(RaftMember::toServerConfig).toList());
    }
    if (options.joinServerId().isPresent()) {
      List<CompletableFuture<GroupReport>> reports =
          known.stream().map(member -> askPeer(member.endpoint(), groupId)).toList();
      return MemberDiscovery.members(groupId, reports);
    }
    Optional<RaftMember> here =
        known.stream().filter(member -> member.node().equals(Optional.of(self()))).findFirst();
    if (here.isEmpty()) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              Refusal.NOT_A_MEMBER,
              "group %d has no member on this node, %s"
                  .formatted(groupId, config.node().advertise())));
    }
    return new MemberDiscovery(groupId, here.get(), known)
        .members(peerQueries, options.startTimeoutMillis());
  }

  private RaftMember withNodeIfHere(RaftMember member) {
    return member.node().isEmpty() && member.endpoint().equals(config.node().advertise())
        ? member.on(self())
        : member;
  }

  /**
   * Permanently removes a group from this node. Other nodes keep their members until this is called
   * there. If the group may return to this node, call {@link #deleteMember} instead.
   *
   * @return completes when the removal is durable. A pending {@link #addGroup} that still waits for
   *     other nodes fails
   */
  public CompletableFuture<Void> removeGroup(int groupId) {
    Addition addition = additions.get(groupId);
    if (addition == null) {
      return removeNow(groupId);
    }
    addition
        .abort()
        .complete(
            new RefusedException(
                Refusal.REMOVED_GROUP,
                "group " + groupId + " was removed while it was being created"));
    return addition
        .result()
        .handle((server, failure) -> removeNow(groupId))
        .thenCompose(removed -> removed);
  }

  private CompletableFuture<Void> removeNow(int groupId) {
    GroupManager groups = node.groups();
    Optional<String> uid = uidOf(groupId);
    if (uid.isEmpty()) {
      return groups
          .awaitChange(groupId) // an earlier removal, or a creation, may not be durable yet
          .thenCompose(
              over ->
                  uidOf(groupId).isPresent()
                      ? removeNow(groupId)
                      : CompletableFuture.completedFuture(null));
    }
    return groups
        .remove(groupId, uid.get(), OptionalInt.empty())
        .thenRun(() -> factories.unregister(groupId));
  }

  /**
   * Deletes this node's member of a group, with its data, after {@link #setMembers} has removed it
   * or if it was never added. The group can return to this node: call {@link #addGroup} with a
   * higher id in {@link GroupOptions#joiningAs}, and an empty {@link LogStorage} if it has one.
   *
   * <p>A member that was never added must be running, to show that it is empty. After a restart of
   * the node, call {@link #addGroup} first.
   *
   * <p>A group that has kept a NuRaft application's user context does not record former ids. Its
   * leader can confirm a removal only while a member has a higher id than the removed one.
   *
   * @param members the members that the group has now; their leader must confirm the removal
   * @return completes when the deletion is durable, or if there is no member. Fails with {@link
   *     RefusedException} if the group may still count on the member
   */
  public CompletableFuture<Void> deleteMember(int groupId, List<RaftMember> members) {
    List<RaftMember> remaining = List.copyOf(members);
    return groups().awaitChange(groupId).thenCompose(over -> deleteIfRemoved(groupId, remaining));
  }

  private CompletableFuture<Void> deleteIfRemoved(int groupId, List<RaftMember> members) {
    GroupManager groups = node.groups();
    Optional<String> uid = uidOf(groupId);
    Optional<Integer> serverId =
        groups
            .waiting(groupId)
            .map(GroupSpec::joinServerId)
            .or(() -> groups.status(groupId).map(GroupStatus::serverId));
    if (uid.isEmpty() || serverId.isEmpty()) {
      return groups.awaitChange(groupId); // another call may have just deleted it
    }
    return new RemovalCheck(groupId, serverId.get(), () -> groups.status(groupId))
        .confirmedBy(members.stream().map(member -> askPeer(member.endpoint(), groupId)).toList())
        .thenCompose(left -> groups.remove(groupId, uid.get(), OptionalInt.of(serverId.get())))
        .thenRun(() -> unregisterUnusedFactory(groupId));
  }

  /** Atomic with the start of {@link #addGroup}, which may already create the next member. */
  private void unregisterUnusedFactory(int groupId) {
    additions.compute(
        groupId,
        (id, addition) -> {
          if (addition == null && uidOf(groupId).isEmpty()) {
            factories.unregister(groupId);
          }
          return addition;
        });
  }

  /** Empty unless this node has the group, running or not. */
  private Optional<String> uidOf(int groupId) {
    GroupManager groups = node.groups();
    return groups
        .waiting(groupId)
        .map(GroupSpec::uid)
        .or(() -> groups.status(groupId).map(GroupStatus::uid));
  }

  /**
   * Changes the members of a group, one after the other, until they are the given ones. New members
   * are added as learners and promoted once they have caught up; then the others are removed, this
   * one last, after it has transferred its leadership. New members must have joined with {@link
   * GroupOptions#joiningAs} before.
   *
   * <p>Call this on the leader. After any failure it can be called again, there or on the next
   * leader, and continues with what is left to do. A later call for other members replaces an
   * earlier one, which is cancelled. If the members are changed by anybody else meanwhile, the call
   * fails, and undoes nothing.
   *
   * @param members all members, as voters. An unknown server id is a new member's and must be
   *     higher than all that the group has ever used
   * @return completes when the change is committed and the data of removed members may be deleted.
   *     Fails with {@link MembershipException} if this member does not lead or the leader refuses a
   *     step, and with {@link RefusedException} if a node has no member that could join, or one
   *     with another server id
   * @throws IllegalArgumentException if no group can have these members
   */
  public CompletableFuture<Void> setMembers(int groupId, List<RaftMember> members) {
    if (ended.isPresent()) {
      return CompletableFuture.failedFuture(ended.get());
    }
    Optional<RaftServer> server = getServer(groupId);
    return server.isPresent()
        ? membershipUpdates.start(server.get(), members)
        : CompletableFuture.failedFuture(
            new RefusedException(
                Refusal.UNKNOWN_GROUP, "group " + groupId + " is not running on this node"));
  }

  private CompletableFuture<GroupReport> askPeer(String endpoint, int groupId) {
    return node.peerClient().ask(endpoint, groupId);
  }

  GroupManager groups() {
    return node.groups();
  }

  /** Returns this node's running member of a group. */
  public Optional<RaftServer> getServer(int groupId) {
    return node.groups().byId(groupId);
  }

  /**
   * Returns a factory for the built-in key-value store, which {@link PortService#ETCD} serves.
   *
   * @throws IllegalStateException if the program lacks the artifact {@code multiraft-node}
   */
  public StateMachineFactory keyValueStores() {
    return provider("keyValueStores()").keyValueStores();
  }

  /** Returns the status of all groups on this node, by ascending id. */
  public List<GroupStatus> statuses() {
    return node.groups().statuses();
  }

  /** Returns the groups on disk that wait for {@link #addGroup}, by ascending id. */
  public List<Integer> groupsWithoutStateMachine() {
    return node.groups().waiting();
  }

  /**
   * Returns the error after which the node has stopped serving; empty if there was none. Close it,
   * and start a new one once the cause is removed.
   */
  public Optional<Throwable> failure() {
    return node.failure();
  }

  /** Returns this node's id and incarnation, which identify it as a member. */
  public NodeRef self() {
    return node.self();
  }

  /** Returns the address of the port. */
  public InetSocketAddress address() {
    return node.address();
  }

  /**
   * Transfers leaderships to other nodes for up to half of the timeout, then stops the node.
   * Further calls do nothing.
   */
  public void shutdown(Duration timeout) {
    endDiscoveries("the node was closed");
    node.shutdown(TimeUnit.MILLISECONDS.convert(timeout));
  }

  /** Shuts the node down within {@link NodeConfig#shutdownTimeoutMillis}. */
  @Override
  public void close() {
    shutdown(Duration.ofMillis(config.node().shutdownTimeoutMillis()));
  }
}
