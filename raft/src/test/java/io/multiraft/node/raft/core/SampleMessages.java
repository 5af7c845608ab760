package io.multiraft.node.raft.core;

import io.multiraft.node.raft.ClusterConfig;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One message of each kind, for tests of what Java 17 cannot check: that none is forgotten. */
public final class SampleMessages {
  private static final Map<Class<?>, Object> VALUES =
      Map.of(
          long.class,
          1L,
          int.class,
          1,
          boolean.class,
          true,
          List.class,
          List.of(),
          RaftMessage.AppendResponse.Advice.class,
          RaftMessage.AppendResponse.Advice.NONE,
          ClusterConfig.class,
          Scenario.of(3).core(1).config());

  private SampleMessages() {}

  /** Returns a message of each record that implements this type. */
  public static <T extends RaftMessage> List<T> of(Class<T> type) {
    return records(type).map(SampleMessages::create).map(type::cast).toList();
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SampleMessages::records)
        : Stream.of(type);
  }

  private static Object create(Class<?> record) {
    Class<?>[] types =
        Arrays.stream(record.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      return record.getConstructor(types).newInstance(Stream.of(types).map(VALUES::get).toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot create a " + record.getSimpleName(), e);
    }
  }
}
