package io.multiraft.node.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.multiraft.node.etcd.transport.CallHeaders;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many reads of one group wait for the readers' threads, and only a few are allowed to end. */
class BusyNeighbourTest {
  private static final int BUSY_READS = 30;
  private static final RangeRequest ONE =
      RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();
  private static final RangeRequest ALL = ONE.toBuilder().setRangeEnd(copyFromUtf8("b")).build();

  private final InMemoryGroup busy = filled(new InMemoryGroup(7, "busy"));
  private final InMemoryGroup quiet = filled(new InMemoryGroup(8, "quiet"));
  private final EtcdPort port = new EtcdPort(Optional.empty(), 60_000, busy, quiet);
  private final Semaphore mayEnd = new Semaphore(0);
  private final List<ManagedChannel> channels = new ArrayList<>();

  BusyNeighbourTest() throws Exception {
    busy.onRead =
        () -> {
          if (Thread.currentThread().getName().startsWith("etcd-reader")) {
            mayEnd.acquireUninterruptibly();
          }
        };
  }

  @AfterEach
  void close() throws Exception {
    mayEnd.release(BUSY_READS);
    channels.forEach(ManagedChannel::shutdownNow);
    port.close();
  }

  private static InMemoryGroup filled(InMemoryGroup group) {
    for (int i = 0; i < 100; i++) {
      PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("a" + i)).build();
      group.append(new KvCommand.Put(put).encode()).join();
    }
    return group;
  }

  private KVGrpc.KVFutureStub connect(String group) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port.port()).usePlaintext().build();
    channels.add(channel);
    Metadata headers = new Metadata();
    headers.put(CallHeaders.GROUP, group);
    return KVGrpc.newFutureStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Returns once the read waits for a thread or has one. */
  private static Future<?> list(KVGrpc.KVFutureStub client) throws Exception {
    client.range(ONE).get(30, SECONDS); // the next two then arrive in order
    Future<?> list = client.range(ALL);
    client.range(ONE).get(30, SECONDS);
    return list;
  }

  @Test
  void readDoesNotWaitForAllConnectionsOfAnotherGroup() throws Exception {
    for (int i = 0; i < BUSY_READS; i++) {
      list(connect("busy"));
    }
    Future<?> read = list(connect("quiet"));

    mayEnd.release(EtcdPort.WORKERS);

    assertThat(read).succeedsWithin(30, SECONDS);
  }
}
