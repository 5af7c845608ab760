package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
  @TempDir private Path directory;

  @Test
  void syncsTheContentAndThenItsName() throws IOException {
    Path target = directory.resolve("team-a.backup");
    Path events = directory.resolve("syncs.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      OutputFile.replace(target, file -> Files.writeString(file, "data"));
      recording.stop();
      recording.dump(events);
    }

    assertThat(target).hasContent("data");
    assertThat(syncedPaths(events))
        .satisfiesExactly(
            first -> assertThat(first).startsWith(target + ".").endsWith(".part"),
            second -> assertThat(second).isEqualTo(directory.toString()));
  }

  /** The default names of backups and bundles are like this. */
  @Test
  void takesANameWithoutADirectory() throws IOException {
    Path target = Path.of(UUID.randomUUID() + ".backup");
    try {
      OutputFile.replace(target, file -> Files.writeString(file, "data"));
      assertThat(target).hasContent("data");
    } finally {
      Files.deleteIfExists(target);
    }
  }

  private List<String> syncedPaths(Path events) throws IOException {
    return RecordingFile.readAllEvents(events).stream()
        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> event.getString("path"))
        .filter(path -> path != null && Path.of(path).startsWith(directory))
        .toList();
  }
}
