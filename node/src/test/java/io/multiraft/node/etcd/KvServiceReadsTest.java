package io.multiraft.node.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Context;
import io.multiraft.node.etcd.transport.ReadBudget;
import io.multiraft.node.etcd.transport.UnreadResponses;
import io.multiraft.node.kv.KvCommand;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which reads stay on the event loop. */
class KvServiceReadsTest {
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(copyFromUtf8("a")).setRangeEnd(copyFromUtf8("b")).build();

  private final InMemoryGroup group = new InMemoryGroup(7, "team-a");
  private final KvService service = new KvService(new UnaryCalls(60_000, fatal -> {}));
  private final List<Runnable> forWorkers = new ArrayList<>();
  private final List<RangeResponse> responses = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"10, false, 0", "100, false, 1", "10, true, 0", "100, true, 1"})
  void onlyAReadOfManyKeysGoesToAWorker(int keys, boolean inTxn, int tasks) {
    for (int i = 0; i < keys; i++) {
      PutRequest put = PutRequest.newBuilder().setKey(copyFromUtf8("a" + i)).build();
      group.append(new KvCommand.Put(put).encode()).join();
    }

    Context.current()
        .withValue(CallContext.GROUP, group.endpoint())
        .withValue(CallContext.SHORT_TASKS, Runnable::run)
        .withValue(
            CallContext.UNREAD_RESPONSES,
            new UnreadResponses(forWorkers::add, ReadBudget.forHeap()))
        .run(inTxn ? this::readInTxn : this::read);

    assertThat(forWorkers).hasSize(tasks);
    forWorkers.forEach(Runnable::run);
    assertThat(responses).extracting(RangeResponse::getKvsCount).containsExactly(keys);
  }

  private void read() {
    service.range(ALL, new TestObserver<>(responses::add));
  }

  private void readInTxn() {
    service.txn(
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(ALL)).build(),
        new TestObserver<>(txn -> responses.add(txn.getResponses(0).getResponseRange())));
  }
}
