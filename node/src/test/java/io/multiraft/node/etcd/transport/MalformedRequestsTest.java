package io.multiraft.node.etcd.transport;

import static io.multiraft.node.etcd.transport.Http2Client.framed;
import static io.multiraft.node.etcd.transport.Http2Client.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.multiraft.node.etcd.EtcdPort;
import io.multiraft.node.etcd.InMemoryGroup;
import io.multiraft.node.kv.KeyValueStateMachine;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedRequestsTest {
  private static final byte[] MALFORMED = framed(new byte[] {-1});

  private final InMemoryGroup group = new InMemoryGroup(1, "a");

  private static Http2Headers method(String name) {
    return request("").path("/etcdserverpb." + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"KV/Put", "Lease/LeaseKeepAlive", "Auth/AuthStatus"})
  void answersAsEtcd(String name) throws Exception {
    try (EtcdPort port = new EtcdPort(Optional.of("a.default"), 7_000, group);
        Http2Client client = new Http2Client(port.port())) {
      assertThat(client.call(1, method(name), MALFORMED).response(1).status())
          .startsWith("13 grpc: error unmarshalling request: ");
    }
  }

  @Test
  void endsTheWatchesOfTheStream() throws Exception {
    KeyValueStateMachine store = (KeyValueStateMachine) group.stateMachine();
    WatchRequest create =
        WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.getDefaultInstance()).build();
    try (EtcdPort port = new EtcdPort(Optional.of("a.default"), 7_000, group);
        Http2Client client = new Http2Client(port.port())) {
      client.headers(1, method("Watch/Watch"), false).data(1, framed(create.toByteArray()), false);
      client.flush().awaitMessage();
      assertThat(store.watches()).isOne();

      client.data(1, MALFORMED, false).flush().response(1);

      await().until(() -> store.watches() == 0);
    }
  }
}
