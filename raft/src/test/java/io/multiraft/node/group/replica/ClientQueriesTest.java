package io.multiraft.node.group.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.multiraft.node.RaftException;
import io.multiraft.node.RaftException.Reason;
import io.multiraft.node.RaftServer;
import io.multiraft.node.group.loop.ReplicaHandle;
import io.multiraft.node.port.shared.Responder;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.multiraft.node.wire.ResultCode;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Responses to the reads of Java clients. */
class ClientQueriesTest implements Responder {
  private static final int MAX_PENDING_BYTES = 100;

  private final List<CompletableFuture<byte[]>> reads = new ArrayList<>();
  private final List<ResultCode> responses = new ArrayList<>();
  private final ClientQueries queries =
      new ClientQueries(
          answering(ReplicaHandle.class, "serverId", () -> 1),
          null,
          null,
          answering(RaftServer.class, "read", this::startRead),
          MAX_PENDING_BYTES);

  @Test
  void tellsOverloadFromOtherFailures() {
    for (Reason reason : List.of(Reason.OVERLOADED, Reason.UNKNOWN_OUTCOME, Reason.STOPPED)) {
      ask(MAX_PENDING_BYTES);
      reads.remove(0).completeExceptionally(new RaftException(reason, ""));
    }

    assertThat(responses)
        .containsExactly(ResultCode.BUSY, ResultCode.TIMEOUT, ResultCode.NOT_LEADER);
  }

  @Test
  void refusesQueriesWhileTooManyBytesArePending() {
    ask(60);
    ask(41);
    assertThat(responses).containsExactly(ResultCode.BUSY);
    ask(40);
    assertThat(reads).as("the refused one takes no room").hasSize(2);

    reads.get(0).complete(new byte[0]);
    ask(60);

    assertThat(reads).hasSize(3);
    assertThat(responses).containsExactly(ResultCode.BUSY, ResultCode.OK);
  }

  private void ask(int bytes) {
    List<LogEntry> question = List.of(LogEntry.of(0, EntryType.APP_LOG, new byte[bytes]));
    queries.answer(
        RequestFrame.legacy(MessageType.READ_REQUEST, 0, 0, 0, 0, 0, 0, question).extended(7, 1),
        this);
  }

  private CompletableFuture<byte[]> startRead() {
    CompletableFuture<byte[]> read = new CompletableFuture<>();
    reads.add(read);
    return read;
  }

  /** Implements one method of an interface. */
  private static <T> T answering(Class<T> type, String name, Supplier<Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              assertThat(method.getName()).isEqualTo(name);
              return answer.get();
            }));
  }

  @Override
  public void respond(ResponseFrame response) {
    responses.add(response.resultCode());
  }

  @Override
  public void drop() {
    throw new AssertionError("nothing is dropped here");
  }
}
