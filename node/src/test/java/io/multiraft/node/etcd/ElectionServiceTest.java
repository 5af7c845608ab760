package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.kv.KvCommand;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionServiceTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("throne/1");
  private static final LeaderRequest THRONE =
      LeaderRequest.newBuilder().setName(ByteString.copyFromUtf8("throne")).build();

  /** The owner according to this member may have lost the election in the meantime. */
  @Test
  void observeWaitsForQuorum() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.append(new KvCommand.Put(PutRequest.newBuilder().setKey(KEY).build()).encode()).join();
    group.silent = true;
    BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    try (EtcdPort port = new EtcdPort(Optional.of("team-a.default"), 10_000, group)) {
      ManagedChannel channel = RealEtcd.connect(port.port());
      try {
        ElectionGrpc.newStub(channel).observe(THRONE, noting(seen));
        RangeRequest behindIt = RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build();
        assertThat(KVGrpc.newBlockingStub(channel).range(behindIt).getCount()).isOne();
        assertThat(seen.poll(500, TimeUnit.MILLISECONDS)).isNull();
      } finally {
        channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  void closesObserveRequiringLeaderWithoutOne() throws Exception {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    group.append(new KvCommand.Put(PutRequest.newBuilder().setKey(KEY).build()).encode()).join();
    try (EtcdPort port = new EtcdPort(Optional.of("team-a.default"), 10_000, group)) {
      ManagedChannel channel = RealEtcd.connect(port.port());
      try {
        Metadata metadata = new Metadata();
        metadata.put(CallHeaders.NEEDS_LEADER, "true");
        ElectionGrpc.ElectionBlockingStub elections =
            ElectionGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS);
        Iterator<LeaderResponse> patient = elections.observe(THRONE);
        Iterator<LeaderResponse> strict =
            elections
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                .observe(THRONE);
        assertThat(patient.next().getKv().getVersion()).isOne();
        assertThat(strict.next().getKv().getVersion()).isOne();
        group.leaderServerId = OptionalInt.empty();
        assertThatThrownBy(strict::next).hasMessage("UNAVAILABLE: etcdserver: no leader");
        group
            .append(new KvCommand.Put(PutRequest.newBuilder().setKey(KEY).build()).encode())
            .join();
        assertThat(patient.next().getKv().getVersion()).isEqualTo(2);
      } finally {
        channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
      }
    }
  }

  private static StreamObserver<LeaderResponse> noting(BlockingQueue<Object> seen) {
    return new StreamObserver<>() {
      @Override
      public void onNext(LeaderResponse response) {
        seen.add(response);
      }

      @Override
      public void onError(Throwable failure) {
        seen.add(failure);
      }

      @Override
      public void onCompleted() {
        seen.add("completed");
      }
    };
  }
}
