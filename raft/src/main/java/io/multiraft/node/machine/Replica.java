package io.multiraft.node.machine;

import io.multiraft.node.client.typed.Request;
import io.multiraft.node.client.typed.Result;
import io.netty.util.collection.IntObjectMap;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * The state that all members of a group have in common: the program's, the sessions and the level.
 * Not thread-safe.
 *
 * <p>A snapshot has, big-endian: format 1 (int); the group's level (int), the last question about
 * levels (long), its answers as count (int), server ids and levels (int); the sessions, the one
 * used longest ago first, as count (int), for each id and first open sequence number (long), count
 * of results (int), for each its length or -1 (int) and bytes; the level for which the program's
 * snapshot format was added (int), and the program's state.
 */
final class Replica<M> {
  private static final int SNAPSHOT_FORMAT = 1;

  private final Program<M> program;
  private final M state;
  private final Sessions sessions;
  private final Levels levels;
  private IntObjectMap<Handler<M, ?, ?>> commands;

  private Replica(Program<M> program, Sessions sessions, Levels levels) {
    this.program = program;
    this.state = program.empty();
    this.sessions = sessions;
    this.levels = levels;
    this.commands = program.commandsAt(levels.level());
  }

  static <M> Replica<M> empty(Program<M> program) {
    return new Replica<>(program, new Sessions(), new Levels());
  }

  int level() {
    return levels.level();
  }

  /** Executes a command; returns its {@link Result}. */
  byte[] apply(long index, byte[] request) {
    if (!Request.isWellFormed(request)) {
      return Result.notUnderstood("not a command");
    }
    ByteBuffer fields = ByteBuffer.wrap(request, 1, request.length - 1);
    return switch (request[0]) {
      case Request.CALL -> call(request, Request.CALL_HEADER_BYTES);
      case Request.SESSION_CALL ->
          sessions.apply(
              fields.getLong(),
              fields.getLong(),
              Short.toUnsignedInt(fields.getShort()),
              () -> call(request, Request.SESSION_HEADER_BYTES));
      case Request.OPEN_SESSION -> sessions.open(index);
      case Request.ASK_LEVELS -> levels.ask(index);
      case Request.KNOWN_LEVEL -> levels.answer(fields.getLong(), fields.getInt(), fields.getInt());
      case Request.RAISE_LEVEL -> raise(fields);
      default -> throw new IllegalStateException("kind " + request[0]);
    };
  }

  private byte[] call(byte[] request, int from) {
    int number = ByteBuffer.wrap(request).getInt(from);
    Handler<M, ?, ?> handler = commands.get(number);
    if (handler == null) {
      program.warnOfUnknown(number, level());
      return Result.notUnderstood("no command " + number + " at level " + level());
    }
    return handler.call(state, request, from + Integer.BYTES);
  }

  private byte[] raise(ByteBuffer fields) {
    long question = fields.getLong();
    int wanted = fields.getInt();
    int[] serverIds = new int[fields.remaining() / Integer.BYTES];
    fields.asIntBuffer().get(serverIds);
    int before = level();
    byte[] result = levels.raise(question, wanted, serverIds);
    if (level() != before) {
      program.checkKnown(level());
      commands = program.commandsAt(level());
    }
    return result;
  }

  /** Answers a query; changes nothing. */
  byte[] query(byte[] request) {
    if (!Request.isWellFormed(request) || request[0] != Request.CALL) {
      return Result.notUnderstood("not a query");
    }
    int number = ByteBuffer.wrap(request).getInt(Request.CALL_HEADER_BYTES);
    Handler<M, ?, ?> handler = program.queries().get(number);
    return handler == null
        ? Result.notUnderstood("no query " + number)
        : handler.call(state, request, Request.CALL_HEADER_BYTES + Integer.BYTES);
  }

  /** Returns the state as it is now, to be written while it changes. */
  SnapshotFormat.Saved save() {
    Levels savedLevels = levels.copy();
    List<Sessions.Saved> savedSessions = sessions.save();
    Map.Entry<Integer, SnapshotFormat<M, ?>> format = program.formatAt(level());
    SnapshotFormat.Saved savedState = format.getValue().save(state);
    return out -> {
      out.writeInt(SNAPSHOT_FORMAT);
      savedLevels.write(out);
      Sessions.write(savedSessions, out);
      out.writeInt(format.getKey());
      savedState.writeTo(out);
    };
  }

  /**
   * Reads what {@link #save} returned.
   *
   * @throws IOException if it is not a state of this program, or of a level that it does not know
   */
  static <M> Replica<M> read(Program<M> program, DataInputStream in) throws IOException {
    int format = in.readInt();
    if (format != SNAPSHOT_FORMAT) {
      throw new IOException("snapshot of a state machine in unknown format " + format);
    }
    Levels levels = Levels.read(in);
    program.checkKnown(levels.level());
    Replica<M> replica = new Replica<>(program, Sessions.read(in), levels);
    program.format(in.readInt()).restore(replica.state, in);
    if (in.read() >= 0) {
      throw new IOException("the snapshot is longer than its codec reads");
    }
    return replica;
  }
}
