package io.multiraft.node.etcd;

import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.RequestMemoryLimit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** etcd's Watch service. Each member serves watches from its own state. */
final class WatchService extends WatchGrpc.WatchImplBase {
  private final GroupExecutors workers;

  private final LeaderWatchdog leaders;
  private final ReadBudget budget;
  private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();

  WatchService(GroupExecutors workers, LeaderWatchdog leaders, ReadBudget budget) {
    this.workers = workers;
    this.leaders = leaders;
    this.budget = budget;
  }

  @Override
  public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> observer) {
    GroupEndpoint group = CallContext.GROUP.get();
    WatchStream[] opened = new WatchStream[1];
    opened[0] =
        new WatchStream(
            group,
            (ServerCallStreamObserver<WatchResponse>) observer,
            workers.of(group),
            RequestMemoryLimit.CURRENT.get(),
            budget,
            () -> remove(opened[0]));
    streams.add(opened[0]);
    leaders.add(opened[0], group, status -> opened[0].end(Optional.of(status)));
    opened[0].open();
    return opened[0];
  }

  private void remove(WatchStream stream) {
    streams.remove(stream);
    leaders.remove(stream);
  }

  /** Sends progress notifications to the watches that requested them. */
  void sendProgress() {
    streams.forEach(WatchStream::sendProgress);
  }
}
