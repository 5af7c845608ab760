package io.multiraft.node.machine;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.Query;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one release of a program does for the commands and queries of a group. Complete before the
 * first state machine uses it.
 *
 * @param <M> the program's class for the state
 */
public final class Program<M> {
  private static final Logger LOG = LoggerFactory.getLogger(Program.class);

  private final Supplier<? extends M> empty;
  private final Map<Integer, NavigableMap<Integer, Handler<M, ?, ?>>> commands = new HashMap<>();
  private final IntObjectMap<Handler<M, ?, ?>> queries = new IntObjectHashMap<>();
  private final NavigableMap<Integer, SnapshotFormat<M, ?>> formats = new TreeMap<>();
  private final AtomicBoolean warned = new AtomicBoolean();
  private int knownLevel = 1;
  private boolean quick;

  public Program(Supplier<? extends M> empty) {
    this.empty = empty;
  }

  /** Adds a handler for a command, from the command's level on. */
  public <A, R> void add(
      Command<A, R> command, BiFunction<? super M, ? super A, ? extends R> function) {
    Handler<M, A, R> handler =
        new Handler<>(
            command.toString(),
            command.argument(),
            command.result(),
            function,
            new AtomicBoolean());
    NavigableMap<Integer, Handler<M, ?, ?>> byLevel =
        commands.computeIfAbsent(command.number(), number -> new TreeMap<>());
    if (!byLevel.values().stream().allMatch(handler::hasCodecsOf)) {
      throw new IllegalArgumentException(command + " was declared with other codecs before");
    }
    if (byLevel.putIfAbsent(command.level(), handler) != null) {
      throw new IllegalArgumentException(command + " has two handlers at level " + command.level());
    }
    knownLevel = Math.max(knownLevel, command.level());
  }

  /** Adds a handler for a query. */
  public <A, R> void add(
      Query<A, R> query, BiFunction<? super M, ? super A, ? extends R> function) {
    Handler<M, A, R> handler =
        new Handler<>(
            query.toString(), query.argument(), query.result(), function, new AtomicBoolean());
    if (queries.putIfAbsent(query.number(), handler) != null) {
      throw new IllegalArgumentException(query + " has two handlers");
    }
  }

  /** Adds a format for snapshots of groups from this level on. */
  public <S> void add(
      int level,
      Codec<S> codec,
      Function<? super M, ? extends S> take,
      BiConsumer<? super M, ? super S> restore) {
    if (level < 1) {
      throw new IllegalArgumentException("levels begin at 1, not " + level);
    }
    if (formats.putIfAbsent(level, new SnapshotFormat<>(codec, take, restore)) != null) {
      throw new IllegalArgumentException("two snapshot formats for level " + level);
    }
    knownLevel = Math.max(knownLevel, level);
  }

  /** Declares that no handler or codec of a command or query takes long. */
  public void setQuick() {
    quick = true;
  }

  boolean isQuick() {
    return quick;
  }

  public boolean hasSnapshots() {
    return !formats.isEmpty();
  }

  M empty() {
    return empty.get();
  }

  /** The highest level with a command or format of its own. */
  int knownLevel() {
    return knownLevel;
  }

  /** The handlers of a group at this level, by the numbers of their commands. */
  IntObjectMap<Handler<M, ?, ?>> commandsAt(int level) {
    IntObjectMap<Handler<M, ?, ?>> handlers = new IntObjectHashMap<>();
    commands.forEach(
        (number, byLevel) -> {
          Map.Entry<Integer, Handler<M, ?, ?>> newest = byLevel.floorEntry(level);
          if (newest != null) {
            handlers.put(number.intValue(), newest.getValue());
          }
        });
    return handlers;
  }

  /** Logs the first command without a handler: in a replay, nobody gets its result. */
  void warnOfUnknown(int number, int level) {
    if (!warned.getAndSet(true)) {
      LOG.warn(
          "Refusing command {}: it has no handler at level {}. If an earlier release had one, its"
              + " writes may be missing from the state. This is logged once",
          number,
          level);
    }
  }

  IntObjectMap<Handler<M, ?, ?>> queries() {
    return queries;
  }

  /**
   * The format for snapshots of a group at this level, by the level it was added for. A program
   * that has dropped the formats of old levels uses its oldest one.
   */
  Map.Entry<Integer, SnapshotFormat<M, ?>> formatAt(int level) {
    Map.Entry<Integer, SnapshotFormat<M, ?>> newest = formats.floorEntry(level);
    return newest == null ? formats.firstEntry() : newest;
  }

  /** The format that was added for exactly this level. */
  SnapshotFormat<M, ?> format(int level) throws IOException {
    SnapshotFormat<M, ?> format = formats.get(level);
    if (format == null) {
      throw new IOException("this release has no snapshot format for level " + level);
    }
    return format;
  }

  /**
   * Makes sure that this release may run in a group at this level. Otherwise it would refuse
   * commands that the other members execute.
   */
  void checkKnown(int level) {
    if (level > knownLevel) {
      throw new IllegalStateException(
          "the group was raised to level %d, but this release knows only %d; start a newer one"
              .formatted(level, knownLevel));
    }
  }
}
