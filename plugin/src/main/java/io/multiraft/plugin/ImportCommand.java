package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Condition;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Starts a group with the data of a local file. */
@Command(
    name = "import",
    description = {
      "Starts a new group with the data of a local file: an etcd snapshot, or a backup of another group.",
      "The RaftGroup must have restoreFrom: {upload: true} in its spec. Can be repeated if it fails."
    })
final class ImportCommand implements Runnable {
  private static final Duration PLANNING = Duration.ofMinutes(1);

  /** The other members get the data from the first. */
  private static final Duration REPLICATION = Duration.ofMinutes(15);

  private static final long POLL_INTERVAL_MILLIS = 250;

  /** From so many bytes on, it takes long enough to tell how far it is. */
  private static final long LARGE_BYTES = 100L << 20;

  private static final int PERCENT_STEP = 10;

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;
  @Mixin private DocumentOption document;

  @Parameters(index = "0", paramLabel = "GROUP", description = "Name of a RaftGroup.")
  private String name;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "File of 'etcdctl snapshot save' or 'kubectl raft backup'.")
  private Path file;

  @Override
  public void run() {
    long bytes = size(file);
    Kubectl kubectl = raft.kubectl();
    Group unplanned = Selection.group(Resources.read(kubectl, raft.scope()), name);
    UploadTarget target =
        await(kubectl, unplanned, PLANNING, "No nodes were chosen for it", UploadTarget::of);
    // The pods and the group's id may have appeared during the wait.
    Resources here = Resources.read(kubectl, List.of("--namespace=" + unplanned.namespace()));
    Group group = Selection.group(here, name);
    Resources resources = here.withClusterOf(group, kubectl);
    Cluster cluster = resources.clusterOf(group);
    Pod pod = Selection.node(resources, target.node());
    PrintWriter out =
        document.isPresent() ? spec.commandLine().getErr() : spec.commandLine().getOut();
    out.printf("Sending %s (%,d bytes) to %s%n", file.getFileName(), bytes, pod.name());
    out.flush();
    try (NodeApi api = NodeApi.open(kubectl, pod, Credentials.of(kubectl, cluster));
        InputStream in = Files.newInputStream(file)) {
      if (!api.restore(target, in, bytes, progress(out, bytes))) {
        spec.commandLine()
            .getErr()
            .printf(
                "Warning: %s keeps the data of an earlier import. If that was not %s, delete the"
                    + " RaftGroup and create it again.%n",
                group.name(), file.getFileName());
      }
    } catch (IOException e) {
      throw CommandFailure.cannotRead(file, e);
    }
    out.printf("%s has the data; waiting until %s is ready%n", pod.name(), group.name());
    out.flush();
    String endpoint =
        await(kubectl, group, REPLICATION, "It is not ready yet", ImportCommand::readyEndpoint);
    if (document.isPresent()) {
      document.print(
          new OutputDocuments.ImportedGroup(OutputDocuments.GroupRef.of(group), bytes, endpoint),
          spec.commandLine().getOut());
    } else {
      out.printf("%s is ready at %s%n", group.name(), endpoint);
    }
  }

  private static long size(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      if (attributes.isRegularFile()) {
        return attributes.size();
      }
    } catch (IOException e) {
      throw CommandFailure.cannotRead(file, e);
    }
    throw new CommandFailure(file + " is not a file");
  }

  private static LongConsumer progress(PrintWriter out, long bytes) {
    int[] shown = {0};
    return sent -> {
      int percent = (int) (sent * 100 / bytes);
      if (bytes >= LARGE_BYTES && percent >= shown[0] + PERCENT_STEP) {
        shown[0] = percent;
        out.printf("  %d %%%n", percent);
        out.flush();
      }
    };
  }

  private static Optional<String> readyEndpoint(JsonNode group) {
    return Resources.conditions(group).stream()
        .filter(one -> one.type().equals("Ready") && one.isTrue())
        .findFirst()
        .map(ready -> group.at("/status/endpoint").asText());
  }

  /** Reads the RaftGroup until it has what is asked for; else reports what its status says. */
  private <T> T await(
      Kubectl kubectl,
      Group group,
      Duration timeout,
      String failure,
      Function<JsonNode, Optional<T>> find) {
    long end = System.nanoTime() + timeout.toNanos();
    while (true) {
      JsonNode now = read(kubectl, group, end);
      Optional<T> found = find.apply(now);
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - end > 0) {
        String why =
            Resources.conditions(now).stream()
                .filter(one -> one.type().equals("Ready"))
                .map(Condition::message)
                .findFirst()
                .orElse("Is the operator running?");
        throw new CommandFailure("%s after %d s: %s".formatted(failure, timeout.toSeconds(), why));
      }
      pause();
    }
  }

  /** Tries until the end of the wait, since the import goes on while the API server is away. */
  private JsonNode read(Kubectl kubectl, Group group, long endNanos) {
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return kubectl.get("raftgroup", group.name(), "--namespace=" + group.namespace());
      } catch (CommandFailure e) {
        if (e.getMessage().endsWith("not found") || System.nanoTime() - endNanos > 0) {
          throw e;
        }
        if (isFirst) {
          spec.commandLine()
              .getErr()
              .printf("Cannot read %s, trying again: %s%n", group.name(), e.getMessage());
        }
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_INTERVAL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure("Interrupted", e);
    }
  }
}
