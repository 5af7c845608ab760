package io.multiraft.bench;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.multiraft.bench.load.RoundResult;
import java.util.List;

/** What a run has found out: a line in the file of its results. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Finding.Machine.class, name = "machine"),
  @JsonSubTypes.Type(value = Finding.Started.class, name = "started"),
  @JsonSubTypes.Type(value = Finding.Round.class, name = "round"),
  @JsonSubTypes.Type(value = Finding.FloorRound.class, name = "floor"),
  @JsonSubTypes.Type(value = Finding.ColdStart.class, name = "cold-start"),
  @JsonSubTypes.Type(value = Finding.Step.class, name = "step"),
  @JsonSubTypes.Type(value = Finding.Failure.class, name = "failure")
})
sealed interface Finding {
  /**
   * Where and when it ran.
   *
   * @param time in ISO 8601
   * @param serverCpus the CPU limit of each server; 0 for none
   * @param tls whether all connections had mutual TLS
   */
  record Machine(
      String time, String java, int processors, Floor floor, double serverCpus, boolean tls)
      implements Finding {}

  /**
   * A system takes requests, before the first write.
   *
   * @param residentBytes of its largest server
   * @param threads of that server
   */
  record Started(SystemKind system, int groups, long millis, long residentBytes, int threads)
      implements Finding {}

  /**
   * What one round of one system came to.
   *
   * @param sheet its name
   * @param serverCpuMicros of all three servers, for each request
   * @param compilerCpuMicros the part of that which Java's compilers took
   * @param loadCpuMicros of the load process, for each request
   * @param wakeUps how often a thread of the servers began to run again after it had waited, for
   *     each request
   * @param syncs {@code fdatasync} calls of one server's log for each request; NaN if the system
   *     does not count them
   */
  record Round(
      String sheet,
      SystemKind system,
      RoundResult load,
      double serverCpuMicros,
      double compilerCpuMicros,
      double loadCpuMicros,
      double wakeUps,
      double syncs)
      implements Finding {}

  /** The floor just before a round of the library's single writes. */
  record FloorRound(Floor floor) implements Finding {}

  /**
   * Three new servers under load.
   *
   * @param sheet its name
   * @param readyMillis from the start of the processes until all answer
   * @param stretches the load's results one after the other, from then on
   */
  record ColdStart(String sheet, SystemKind system, long readyMillis, List<RoundResult> stretches)
      implements Finding {
    static final int STRETCH_SECONDS = 10;
    static final String USUAL_SHEET = "one-64";

    public ColdStart {
      sheet = sheet == null ? USUAL_SHEET : sheet; // older files name none
    }
  }

  /**
   * One step of the work with a large store, a restart or a failover.
   *
   * @param longestPutNanos of another client, which put a key again and again meanwhile, until its
   *     watch had the event; in a rollout, it had read the key; in a failover, it had the answer
   * @param failedPuts of that client
   * @param residentBytes of the largest server afterwards
   */
  record Step(
      SystemKind system,
      String title,
      long nanos,
      long longestPutNanos,
      long failedPuts,
      long residentBytes)
      implements Finding {

    /** Reads the answer of {@code etcd-load}. */
    static Step parse(SystemKind system, String line, long residentBytes) {
      String[] words = line.split(" ", 4);
      return new Step(
          system,
          words[3],
          Long.parseLong(words[0]),
          Long.parseLong(words[1]),
          Long.parseLong(words[2]),
          residentBytes);
    }
  }

  /** A system could not be measured, or not to the end. */
  record Failure(SystemKind system, String work, String reason) implements Finding {}
}
