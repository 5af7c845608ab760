package com.example.counters;

import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.STRING;
import static io.multiraft.Codec.map;

import io.multiraft.Command;
import io.multiraft.Query;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.group.StateMachineFactory;
import java.util.HashMap;
import java.util.Map;

/** The replicated state: a plain class, of which each member of the group has a copy. */
final class Counters {
  static final Command<String, Long> INCREMENT = Command.of(1, STRING, LONG);
  static final Query<String, Long> VALUE = Query.of(1, STRING, LONG);

  static final StateMachineFactory STATE_MACHINES =
      StateMachineBuilder.of(Counters::new)
          .on(INCREMENT, Counters::increment)
          .on(VALUE, Counters::value)
          .snapshot(
              map(STRING, LONG),
              counters -> new HashMap<>(counters.values),
              (counters, saved) -> counters.values.putAll(saved))
          .build();

  private final Map<String, Long> values = new HashMap<>();

  private long increment(String name) {
    return values.merge(name, 1L, Long::sum);
  }

  private long value(String name) {
    return values.getOrDefault(name, 0L);
  }
}
