package io.multiraft.node;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.machine.Program;
import io.multiraft.node.machine.TypedStateMachine;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes a replicated state machine of a plain class, such as a map or a class of the program. All
 * members of a group have an object of it, on which each command and query is a call.
 *
 * <pre>{@code
 * StateMachineFactory counters =
 *     StateMachineBuilder.of(TreeMap<String, Long>::new)
 *         .on(ADD, (counts, name) -> counts.merge(name, 1L, Long::sum))
 *         .on(COUNT, (counts, name) -> counts.getOrDefault(name, 0L))
 *         .snapshot(Codec.map(STRING, LONG), HashMap::new, Map::putAll)
 *         .build();
 * }</pre>
 *
 * <p><b>Handlers of commands</b> run one at a time, and on every member. They must do the same
 * everywhere, so they may use no clocks, random numbers or anything else outside the object; pass
 * those in the argument. To refuse a command, a handler throws {@link
 * io.multiraft.CommandRejectedException} before it changes anything. Any other exception is a bug:
 * the member discards the state machine and replays the log, and stops if that fails again, until
 * it is started with a corrected handler. A command that cannot be read is refused.
 *
 * <p><b>Handlers of queries</b> run on several threads at a time, but not beside commands. They
 * must change nothing, and should be quick, since commands wait for them.
 *
 * <p><b>Releases.</b> While a new release of a program replaces the old one, members of both must
 * do the same. A new command, other behaviour of a command, or a new snapshot format therefore
 * begins with a new <em>level</em>: {@link Command#since}. Groups begin at level 1. Once all
 * members run the new release, the program raises the group's level.
 *
 * @param <M> the class of the state; need not be thread-safe
 */
public final class StateMachineBuilder<M> {
  private final Program<M> program;

  private StateMachineBuilder(Supplier<? extends M> empty) {
    this.program = new Program<>(empty);
  }

  /**
   * Begins a state machine.
   *
   * @param empty creates the state of a new group
   */
  public static <M> StateMachineBuilder<M> of(Supplier<M> empty) {
    return new StateMachineBuilder<>(empty);
  }

  /**
   * Handles a command. To change what a command does in a new release, keep the old handler and add
   * one for the same command {@code since} a new level.
   *
   * @param apply changes the state and returns the result
   * @throws IllegalArgumentException if there is another handler for this command and level
   */
  public <A, R> StateMachineBuilder<M> on(
      Command<A, R> command, BiFunction<? super M, ? super A, ? extends R> apply) {
    program.add(command, apply);
    return this;
  }

  /** Handles a command without a result, declared with {@link Codec#NOTHING}. */
  public <A> StateMachineBuilder<M> onVoid(
      Command<A, Void> command, BiConsumer<? super M, ? super A> apply) {
    return on(
        command,
        (state, argument) -> {
          apply.accept(state, argument);
          return null;
        });
  }

  /**
   * Handles a query.
   *
   * @param answer reads the state and returns the answer
   * @throws IllegalArgumentException if there is another handler for this query
   */
  public <A, R> StateMachineBuilder<M> on(
      Query<A, R> query, BiFunction<? super M, ? super A, ? extends R> answer) {
    program.add(query, answer);
    return this;
  }

  /** Sets how the state is saved and restored; the same as {@code snapshot(1, ...)}. */
  public <S> StateMachineBuilder<M> snapshot(
      Codec<S> codec,
      Function<? super M, ? extends S> take,
      BiConsumer<? super M, ? super S> restore) {
    return snapshot(1, codec, take, restore);
  }

  /**
   * Sets how the state is saved and restored in groups from this level on. Keep the formats of
   * earlier levels for as long as there may be groups or snapshots of them.
   *
   * @param take returns a copy of the state, which {@code codec} writes while commands go on. It
   *     must be quick, since commands wait for it
   * @param restore fills an empty state
   */
  public <S> StateMachineBuilder<M> snapshot(
      int level,
      Codec<S> codec,
      Function<? super M, ? extends S> take,
      BiConsumer<? super M, ? super S> restore) {
    program.add(level, codec, take, restore);
    return this;
  }

  /**
   * Declares that the handlers and codecs of all commands <em>and queries</em> take only some
   * microseconds and never block. Small batches of commands then run on the group's event loop,
   * which makes single writes and writes to many groups faster. A handler that blocks all the same
   * holds up all groups of that loop; see {@link StateMachine#isQuick}. Members may differ in this
   * setting.
   */
  public StateMachineBuilder<M> quick() {
    program.setQuick();
    return this;
  }

  /**
   * Returns a factory for any number of groups. The builder must not be used afterwards.
   *
   * @throws IllegalStateException if there is no {@link #snapshot}
   */
  public StateMachineFactory build() {
    if (!program.hasSnapshots()) {
      throw new IllegalStateException("a state machine needs a snapshot format");
    }
    return groupId -> new TypedStateMachine<>(program);
  }
}
