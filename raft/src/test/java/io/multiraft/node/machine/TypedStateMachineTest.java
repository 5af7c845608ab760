package io.multiraft.node.machine;

import static io.multiraft.Codec.BYTES;
import static io.multiraft.Codec.INT;
import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.STRING;
import static io.multiraft.Codec.map;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.node.CommittedEntry;
import io.multiraft.node.RaftException;
import io.multiraft.node.StateMachine;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.client.typed.Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** State machines and the bytes that reach them. */
class TypedStateMachineTest {
  private static final Command<String, Long> ADD = Command.of(1, STRING, LONG);
  private static final Command<Integer, byte[]> FILL = Command.of(2, INT, BYTES);
  private static final Command<String, Long> ADD_AND_THROW = Command.of(3, STRING, LONG);
  private static final Query<String, Long> COUNT = Query.of(1, STRING, LONG);

  private final StateMachineBuilder<Map<String, Long>> builder =
      StateMachineBuilder.<Map<String, Long>>of(TreeMap::new)
          .on(ADD, (counts, name) -> counts.merge(name, 1L, Long::sum))
          .on(COUNT, (counts, name) -> counts.getOrDefault(name, 0L))
          .on(
              ADD_AND_THROW,
              (counts, name) -> {
                counts.merge(name, 1L, Long::sum);
                throw new IllegalStateException("asked to throw");
              })
          .on(FILL, (counts, size) -> new byte[size]);

  private final StateMachine machine =
      builder.snapshot(map(STRING, LONG), Map::copyOf, Map::putAll).build().create(1);
  private long index;

  private byte[] apply(byte[] request) {
    return machine.apply(List.of(new CommittedEntry(++index, 1, request))).get(0);
  }

  private static byte[] call(int number, byte[] argument) {
    return ByteBuffer.allocate(5 + argument.length)
        .put(Request.CALL)
        .putInt(number)
        .put(argument)
        .array();
  }

  private static byte[] sessionCall(long session, long sequence, int number, int argument) {
    return ByteBuffer.allocate(Request.SESSION_HEADER_BYTES + 8)
        .put(Request.SESSION_CALL)
        .putLong(session)
        .putLong(sequence)
        .putShort((short) sequence) // none is over
        .putInt(number)
        .putInt(argument)
        .array();
  }

  private static byte[] save(StateMachine machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (StateMachine.Snapshot snapshot = machine.snapshot()) {
      snapshot.writeTo(out);
    }
    return out.toByteArray();
  }

  @Test
  void refusesUnreadableCommandsWithoutEffect() throws IOException {
    byte[] before = save(machine);
    for (byte[] unreadable :
        List.of(
            new byte[0],
            "text".getBytes(UTF_8),
            call(99, new byte[0]),
            call(1, new byte[] {0, 0, 0, 9, 'x'}),
            call(1, new byte[] {0, 0, 0, 1, 'x', 'y'}))) {
      assertThat(apply(unreadable)[0]).isEqualTo((byte) 2);
    }
    assertThat(save(machine)).isEqualTo(before);
  }

  /** In a replay nobody waits for the result, and the writes of an earlier release are missing. */
  @Test
  void warnsOnceOfUnknownAndOfUnreadableCommands() {
    Logger logger = (Logger) LoggerFactory.getLogger(Program.class.getPackageName());
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    logger.addAppender(logged);
    for (int i = 0; i < 2; i++) {
      apply(call(99, new byte[0]));
      apply(call(1, new byte[] {0, 0, 0, 1, 'x', 'y'}));
    }
    logger.detachAppender(logged);
    assertThat(logged.list)
        .satisfiesExactly(
            unknown -> assertThat(unknown.getFormattedMessage()).contains("command 99"),
            unreadable ->
                assertThat(unreadable.getThrowableProxy().getMessage())
                    .isEqualTo("1 bytes too many"));
  }

  /** Whoever may write to a group can send anything, and must not stop its members. */
  @Test
  void survivesRandomBytes() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 100_000; i++) {
      byte[] request = new byte[random.nextInt(1, 40)];
      random.nextBytes(request);
      request[0] = (byte) random.nextInt(10);
      assertThat(apply(request)).isNotEmpty();
      assertThat(machine.query(request)).isNotEmpty();
    }
  }

  @Test
  void keepsItsStateIfASnapshotCannotBeRestored() throws IOException {
    apply(call(1, new byte[] {0, 0, 0, 1, 'x'}));
    byte[] before = save(machine);
    byte[] tooShort =
        ByteBuffer.allocate(before.length - 3).put(before, 0, before.length - 3).array();
    byte[] tooLong = ByteBuffer.allocate(before.length + 1).put(before).array();
    byte[] unknownFormat = before.clone();
    unknownFormat[3]++;
    for (byte[] wrong : List.of(tooShort, tooLong, unknownFormat)) {
      assertThatThrownBy(() -> machine.restore(new ByteArrayInputStream(wrong)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("snapshot");
      assertThat(save(machine)).isEqualTo(before);
    }
  }

  @Test
  void refusesQueriesAfterHandlerThrewUntilRestored() throws IOException {
    byte[] name = {0, 0, 0, 1, 'x'};
    byte[] query = call(COUNT.number(), name);
    byte[] answer = machine.query(query);
    byte[] snapshot = save(machine);
    assertThatThrownBy(() -> apply(call(ADD_AND_THROW.number(), name)))
        .hasMessageContaining("asked to throw");
    assertThatThrownBy(() -> machine.query(query))
        .isInstanceOfSatisfying(
            RaftException.class,
            e -> assertThat(e.reason()).isEqualTo(RaftException.Reason.STOPPED));
    machine.restore(new ByteArrayInputStream(snapshot));
    assertThat(machine.query(query)).isEqualTo(answer);
  }

  /** Results of 1 MiB that a client never acknowledges. */
  @Test
  void sessionsHaveALimitedSize() throws IOException {
    apply(new byte[] {Request.OPEN_SESSION});
    long first = index;
    apply(new byte[] {Request.OPEN_SESSION});
    long second = index;
    for (int i = 0; i < 40; i++) {
      assertThat(apply(sessionCall(first, i, FILL.number(), 1 << 20))[0]).isZero();
    }
    for (int i = 0; i < 40; i++) {
      assertThat(apply(sessionCall(second, i, FILL.number(), 1 << 20))[0]).isZero();
    }
    assertThat(apply(sessionCall(first, 40, FILL.number(), 1))).containsExactly(3);
    assertThat(apply(sessionCall(second, 39, FILL.number(), 1))).hasSize(1 + 4 + (1 << 20));
    assertThat(save(machine)).hasSizeBetween(40 << 20, (int) Sessions.MAX_BYTES + 1_000);
  }

  @Test
  void refusesAmbiguousHandlers() {
    Command<String, String> other = Command.of(1, STRING, STRING);
    assertThatThrownBy(() -> builder.on(ADD, (counts, name) -> 0L))
        .hasMessage("command 1 has two handlers at level 1");
    assertThatThrownBy(() -> builder.on(other.since(2), (counts, name) -> ""))
        .hasMessage("command 1 was declared with other codecs before");
    assertThatThrownBy(() -> StateMachineBuilder.of(HashMap<String, Long>::new).build())
        .hasMessage("a state machine needs a snapshot format");
  }

  private static List<CommittedEntry> batchOf(int bytes) {
    return List.of(new CommittedEntry(1, 1, new byte[bytes]));
  }

  @Test
  void isQuickOnlyIfDeclaredForSmallBatchesBetweenQueries() {
    assertThat(machine.isQuick(batchOf(10))).isFalse();
    AtomicReference<StateMachine> quick = new AtomicReference<>();
    List<Boolean> duringQuery = new ArrayList<>();
    quick.set(
        StateMachineBuilder.of(AtomicLong::new)
            .on(
                COUNT,
                (sum, name) -> {
                  duringQuery.add(quick.get().isQuick(batchOf(10)));
                  return sum.get();
                })
            .snapshot(LONG, AtomicLong::get, AtomicLong::set)
            .quick()
            .build()
            .create(1));
    quick.get().query(call(COUNT.number(), new byte[] {0, 0, 0, 1, 'x'}));
    assertThat(duringQuery).containsExactly(false);
    assertThat(quick.get().isQuick(batchOf(10))).isTrue();
    assertThat(quick.get().isQuick(batchOf(1 << 20))).isFalse();
  }
}
