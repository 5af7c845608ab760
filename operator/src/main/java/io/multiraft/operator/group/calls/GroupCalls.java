package io.multiraft.operator.group.calls;

import io.multiraft.operator.group.model.BackupSource;
import io.multiraft.operator.group.model.GroupName;
import io.multiraft.operator.observe.ClusterKey;
import io.multiraft.operator.observe.NodeAccess;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * All calls to nodes that are about groups. Each kind has its own bound and back-off, so that many
 * slow calls of one kind delay no other.
 */
public final class GroupCalls implements AutoCloseable {
  private final NodeCalls nodes;
  private final OwnerCalls owners;
  private final RestoreCalls restores;
  private final GroupChangeCalls membership;
  private final GroupChangeCalls quotas;
  private final GroupChangeCalls clients;

  /**
   * @param backups what new groups can begin with
   * @param onAnswer called when a call about the group has ended
   */
  public GroupCalls(NodeAccess access, BackupSource backups, Consumer<GroupName> onAnswer) {
    this.nodes =
        new NodeCalls(access.api(), (cluster, pod) -> queueAccess(access, cluster, pod), onAnswer);
    this.owners = new OwnerCalls(access.api(), access.token(), onAnswer);
    this.restores =
        new RestoreCalls(access.api(), access.token(), backups, onAnswer, System::nanoTime);
    this.membership = new GroupChangeCalls(onAnswer, System::nanoTime);
    this.quotas = new GroupChangeCalls(onAnswer, System::nanoTime);
    this.clients = new GroupChangeCalls(onAnswer, System::nanoTime);
  }

  private static Optional<NodeQueue.Access> queueAccess(
      NodeAccess access, ClusterKey cluster, String pod) {
    return Optional.ofNullable(access.observer().view(cluster, pod))
        .map(
            view ->
                new NodeQueue.Access(view.address(), access.token().apply(cluster), view.boot()));
  }

  /** Adds groups to nodes and removes them. */
  public NodeCalls nodes() {
    return nodes;
  }

  /** Changes the RaftGroup that groups on nodes belong to. */
  public OwnerCalls owners() {
    return owners;
  }

  /** Sends backups to the first members of new groups. */
  public RestoreCalls restores() {
    return restores;
  }

  /** Changes the members of groups. */
  public GroupChangeCalls membership() {
    return membership;
  }

  /** Changes how large groups may grow. */
  public GroupChangeCalls quotas() {
    return quotas;
  }

  /** Changes which clients groups know by name. */
  public GroupChangeCalls clients() {
    return clients;
  }

  @Override
  public void close() {
    nodes.close();
    restores.close();
  }
}
