package io.multiraft.node.embedded;

import io.multiraft.node.GroupStatus;
import io.multiraft.node.client.GroupReport;
import io.multiraft.node.group.Refusal;
import io.multiraft.node.group.RefusedException;
import io.multiraft.node.raft.ClusterConfig;
import io.multiraft.node.runtime.GroupReports;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Checks that a group no longer counts on its member on this node. */
public final class RemovalCheck {
  private final int groupId;
  private final int serverId;
  private final Supplier<Optional<GroupStatus>> status;

  /**
   * @param serverId of the member on this node; 0 if it was lost by damage
   * @param status of that member; empty if it waits for its state machine
   */
  public RemovalCheck(int groupId, int serverId, Supplier<Optional<GroupStatus>> status) {
    this.groupId = groupId;
    this.serverId = serverId;
    this.status = status;
  }

  /**
   * Completes with the first report that confirms it, or fails with {@link RefusedException}.
   *
   * @param reports of the nodes of the remaining members
   */
  public CompletableFuture<Void> confirmedBy(List<CompletableFuture<GroupReport>> reports) {
    if (serverId == 0) {
      return CompletableFuture.failedFuture(
          new RefusedException(
              Refusal.STILL_NEEDED,
              "the server id of the member of group %d is lost, so its removal cannot be confirmed"
                  .formatted(groupId)));
    }
    return GroupReports.first(reports, this::confirms, noAnswer -> unconfirmed())
        .thenAccept(report -> {});
  }

  private boolean confirms(GroupReport report) {
    boolean otherLeads = report.leads() && report.serverId().orElse(serverId) != serverId;
    return otherLeads && report.group().filter(group -> hasLeft(group.config())).isPresent();
  }

  /** A deposed leader may not know that the member was added: then it has not used its id. */
  private boolean hasLeft(ClusterConfig committed) {
    return committed.server(serverId).isEmpty()
        && (serverId <= committed.highestServerId() || isEmpty());
  }

  /** Whether the member still waits to be added. */
  private boolean isEmpty() {
    return status
        .get()
        .filter(here -> here.state() == GroupStatus.State.RUNNING && here.lastIndex() == 0)
        .isPresent();
  }

  private RefusedException unconfirmed() {
    String hint =
        status.get().isEmpty() ? "; if it was never added, start it with addGroup first" : "";
    return new RefusedException(
        Refusal.STILL_NEEDED,
        ("no leader among the given members confirms that server %d has left group %d;"
                + " remove it with setMembers, or try again once they have a leader%s")
            .formatted(serverId, groupId, hint));
  }
}
