package io.multiraft.node.etcd;

import static io.multiraft.node.etcd.transport.Http2Client.framed;
import static io.multiraft.node.etcd.transport.Http2Client.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.multiraft.node.etcd.transport.Http2Client;
import io.multiraft.node.etcd.transport.Http2Client.Response;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which calls {@link EtcdServer} serves directly, and that they pass its checks. */
class DirectMethodsTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");
  private static final ByteString END = ByteString.copyFromUtf8("z");
  private static final byte[] PUT =
      framed(PutRequest.newBuilder().setKey(KEY).setValue(KEY).build().toByteArray());
  private static final RangeRequest GET = RangeRequest.newBuilder().setKey(KEY).build();

  private final InMemoryGroup other = new InMemoryGroup(2, "other");
  private EtcdPort port;
  private Http2Client client;
  private int lastStreamId = -1;

  @BeforeEach
  void start() throws Exception {
    port = new EtcdPort(Optional.of("own.default"), 7_000, new InMemoryGroup(1, "own"), other);
    client = new Http2Client(port.port());
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    port.close();
  }

  /** grpc-java names the encodings that it accepts. */
  private static boolean isDirect(Response response) {
    return !response.headers().contains("grpc-accept-encoding");
  }

  @Test
  void putsAndGetsAreDirect() throws Exception {
    Response put = client.call(1, request("Put"), PUT).response(1);
    Response get = client.call(3, request("Range"), framed(GET.toByteArray())).response(3);
    RangeRequest all = GET.toBuilder().setRangeEnd(END).build();
    Response range = client.call(5, request("Range"), framed(all.toByteArray())).response(5);

    assertThat(isDirect(put)).isTrue();
    assertThat(isDirect(get)).isTrue();
    assertThat(isDirect(range)).isTrue();
    assertThat(get.data()).containsSequence(KEY.toByteArray()).isEqualTo(range.data());
  }

  @Test
  void deletesAndSmallTransactionsAreDirect() throws Exception {
    RequestOp put =
        RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(KEY)).build();
    RequestOp get = RequestOp.newBuilder().setRequestRange(GET).build();
    RequestOp nested = RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder()).build();
    TxnRequest create =
        TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(KEY))
            .addSuccess(put)
            .addFailure(get)
            .build();
    DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(KEY).build();

    assertThat(TxnResponse.parseFrom(message(call("Txn", create))).getSucceeded()).isTrue();
    Response found = call("Txn", create);
    Response indirect = call("Txn", create.toBuilder().addSuccess(nested).build());
    assertThat(isDirect(found)).isTrue();
    assertThat(isDirect(indirect)).isFalse();
    assertThat(found.data()).containsSequence(KEY.toByteArray()).isEqualTo(indirect.data());
    TxnRequest.Builder longer = create.toBuilder().addAllFailure(Collections.nCopies(7, get));
    assertThat(isDirect(call("Txn", longer.build()))).isTrue();
    assertThat(isDirect(call("Txn", longer.addFailure(get).build()))).isFalse();
    assertThat(call("Txn", TxnRequest.newBuilder().addSuccess(get).build()).data())
        .containsSequence(KEY.toByteArray());

    Response deleted = call("DeleteRange", delete);
    assertThat(isDirect(deleted)).isTrue();
    assertThat(DeleteRangeResponse.parseFrom(message(deleted)).getDeleted()).isOne();
    assertThat(isDirect(call("DeleteRange", delete.toBuilder().setRangeEnd(END).build()))).isTrue();
  }

  @Test
  void callsForALeaseAreDirect() throws Exception {
    LeaseTimeToLiveRequest ask = LeaseTimeToLiveRequest.newBuilder().setID(7).build();
    Response granted =
        callLease("Grant", LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build());
    Response alive = callLease("TimeToLive", ask);
    Response revoked = callLease("Revoke", LeaseRevokeRequest.newBuilder().setID(7).build());
    Response gone = callLease("TimeToLive", ask);

    assertThat(List.of(granted, alive, revoked, gone)).allMatch(DirectMethodsTest::isDirect);
    assertThat(LeaseTimeToLiveResponse.parseFrom(message(alive)).getGrantedTTL()).isEqualTo(60);
    assertThat(LeaseTimeToLiveResponse.parseFrom(message(gone)).getTTL()).isEqualTo(-1);
  }

  private Response callLease(String method, MessageLite message) throws Exception {
    return call(request(method).path("/etcdserverpb.Lease/Lease" + method), message);
  }

  private Response call(String method, MessageLite message) throws Exception {
    return call(request(method), message);
  }

  private Response call(Http2Headers headers, MessageLite message) throws Exception {
    lastStreamId += 2;
    return client.call(lastStreamId, headers, framed(message.toByteArray())).response(lastStreamId);
  }

  private static ByteString message(Response response) {
    return ByteString.copyFrom(response.data()).substring(1 + Integer.BYTES);
  }

  @Test
  void directCallCannotLeaveTheGroupOfItsConnection() throws Exception {
    Response refused =
        client.call(1, request("Put").add("multiraft-group", "other"), PUT).response(1);

    assertThat(refused.status()).startsWith("7 this connection is bound to group");
    assertThat(other.appends).isZero();
  }
}
