package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseKeepAliveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KeepAliveStreamTest {
  private static final int TOO_MANY = 10_000;

  private final List<LeaseKeepAliveResponse> answers = new ArrayList<>();
  private final TestObserver<LeaseKeepAliveResponse> client = new TestObserver<>(answers::add);
  private final KeepAliveStream stream =
      new KeepAliveStream(
          new InMemoryGroup(7, "team-a").endpoint(),
          client,
          id -> CompletableFuture.completedFuture(5L),
          new LeaderWatchdog());

  /** Sends as many renewals as the server takes. */
  private void renew() {
    while (answers.size() < client.requested && answers.size() < TOO_MANY) {
      stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(1).build());
    }
  }

  @Test
  void cancelsRenewalsWhenClientDisconnects() {
    CompletableFuture<Long> ttl = new CompletableFuture<>();
    KeepAliveStream waiting =
        new KeepAliveStream(
            new InMemoryGroup(7, "team-a").endpoint(), client, id -> ttl, new LeaderWatchdog());
    waiting.open();
    waiting.onNext(LeaseKeepAliveRequest.newBuilder().setID(1).build());
    assertThat(ttl).isNotDone();
    client.cancel();
    assertThat(ttl).as("its place is free").isCompletedExceptionally();
  }

  /**
   * Otherwise a lease that expires right after its renewal would seem to exist at a later revision.
   */
  @Test
  void responseHasRevisionBeforeRenewal() {
    InMemoryGroup group = new InMemoryGroup(7, "team-a");
    CompletableFuture<Long> ttl = new CompletableFuture<>();
    KeepAliveStream renewing =
        new KeepAliveStream(group.endpoint(), client, id -> ttl, new LeaderWatchdog());
    renewing.open();
    long before = group.store.revision();
    renewing.onNext(LeaseKeepAliveRequest.newBuilder().setID(1).build());
    PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    group.append(new KvCommand.Put(put).encode()).join();
    ttl.complete(5L);
    assertThat(answers.get(0).getHeader().getRevision()).isEqualTo(before);
  }

  @Test
  void stopsReadingRenewalsFromSlowClient() {
    stream.open();
    int atOnce = client.requested;
    client.setReady(false);
    renew();
    assertThat(answers.size()).isEqualTo(atOnce);
    client.setReady(true);
    assertThat(client.requested).isEqualTo(2 * atOnce);
    client.setReady(true);
    assertThat(client.requested).as("nothing is owed any more").isEqualTo(2 * atOnce);
    renew();
    assertThat(answers.size()).as("it goes on for ever").isEqualTo(TOO_MANY);
  }
}
