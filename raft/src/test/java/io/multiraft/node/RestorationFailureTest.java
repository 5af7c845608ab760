package io.multiraft.node;

import static io.multiraft.node.RestorationCrashTest.backup;
import static io.multiraft.node.RestorationCrashTest.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.multiraft.node.faults.SimulatedFiles;
import io.multiraft.node.group.AddResult;
import io.multiraft.node.group.GroupSpec;
import io.multiraft.node.group.StateMachineFactory;
import io.multiraft.node.group.UnusedMachine;
import io.multiraft.node.group.manager.GroupRestore;
import io.multiraft.node.runtime.MultiraftNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Errors of the disk and of the state machine while a group is restored from a backup. */
class RestorationFailureTest {
  private static final int GROUP = 7;
  private static final Path SNAPSHOTS = Path.of("/data/snapshots");

  private SimulatedFiles files = new SimulatedFiles();
  private MultiraftNode node;

  private void start(StateMachineFactory stateMachines) throws IOException {
    node = RestorationCrashTest.start(files, stateMachines, new CompletableFuture<>());
  }

  @AfterEach
  void stop() {
    node.shutdown(0);
  }

  private AddResult restore(byte[] backup) throws Exception {
    try (GroupRestore restoration = node.groups().restore(spec(node, GROUP))) {
      restoration.append(ByteBuffer.wrap(backup)).get(30, TimeUnit.SECONDS);
      return restoration.finish().get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void closesOnlyOpenStateMachinesOnDisk() throws Exception {
    start(groupId -> new OnDisk());

    assertThat(restore(backup())).isInstanceOf(AddResult.Created.class);
    RaftServer group = node.groups().byId(GROUP).orElseThrow();
    assertThat(group.read(machine -> ((OnDisk) machine).state.commands()).get(30, TimeUnit.SECONDS))
        .containsExactly("a", "b", "c");
  }

  /** Databases lock their directory. */
  @Test
  void opensOneStateMachineOnDiskAtATime() throws Exception {
    Semaphore lock = new Semaphore(1);
    class Locking extends OnDisk implements StateImporter {
      @Override
      public long open(Path directory) {
        assertThat(lock.tryAcquire()).as("the directory is free").isTrue();
        return super.open(directory);
      }

      @Override
      public void restore(InputStream in) {}

      @Override
      public boolean recognizes(SourceFile file) {
        return true;
      }

      @Override
      public void convert(SourceFile file, OutputStream out) {}

      @Override
      public void close() {
        lock.release();
      }
    }
    start(groupId -> new Locking());

    assertThat(restore(new byte[1])).isInstanceOf(AddResult.Created.class);
  }

  @Test
  void refusesUnknownFileWithoutNamingItsPath() throws Exception {
    start(groupId -> new CounterMachine());

    assertThatThrownBy(() -> restore(new byte[1_000]))
        .cause()
        .isInstanceOf(GroupRestore.BadBackup.class)
        .hasMessage("the file is damaged, compressed or no backup: not a snapshot");
  }

  @Test
  void deletesStateOnDiskOfRejectedBackup() throws Exception {
    start(
        groupId ->
            new OnDisk() {
              @Override
              public void restore(InputStream in) {
                throw new IllegalStateException("asked to throw");
              }
            });

    assertThatThrownBy(() -> restore(backup())).hasCauseInstanceOf(GroupRestore.BadBackup.class);
    assertThat(files.list(Path.of("/data/state"))).isEmpty();
  }

  /** Like one with a database, it has nothing to close before it is open. */
  private static class OnDisk extends UnusedMachine implements OnDiskStateMachine {
    private volatile CounterMachine state;

    @Override
    public long open(Path directory) {
      state = new CounterMachine();
      return 0;
    }

    @Override
    public void sync() {}

    @Override
    public void restore(InputStream in) {
      try {
        state.restore(in);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {
      state.close();
    }
  }

  @Test
  void doesNotBlameImportedFileForFailedWrite() throws Exception {
    start(groupId -> new Importer(files::fill));

    assertThatThrownBy(() -> restore(new byte[100_000]))
        .cause()
        .isNotInstanceOf(GroupRestore.BadBackup.class)
        .hasMessage("No space left on device");
  }

  @Test
  void doesNotBlameImportedFileForFailedRead() throws Exception {
    start(groupId -> new Importer(files::powerOff));

    assertThatThrownBy(() -> restore(new byte[100_000]))
        .hasCauseInstanceOf(SimulatedFiles.PowerCut.class);
  }

  /** Copies any file, on a disk that breaks when it begins. */
  private static final class Importer extends UnusedMachine implements StateImporter {
    private final Runnable breakDisk;

    Importer(Runnable breakDisk) {
      this.breakDisk = breakDisk;
    }

    @Override
    public boolean recognizes(SourceFile file) {
      return true;
    }

    @Override
    public void convert(SourceFile file, OutputStream out) throws IOException {
      breakDisk.run();
      ByteBuffer all = ByteBuffer.allocate((int) file.size());
      file.read(all, 0);
      out.write(all.array());
    }
  }

  @Test
  void failedRestoreLeavesNothingToLaterGroup() throws Exception {
    byte[] backup = backup();
    for (int at = 1; ; at++) {
      files = new SimulatedFiles();
      start(groupId -> new CounterMachine());
      files.failChanges(SNAPSHOTS, at);
      try {
        restore(backup);
        assertThat(at).as("changes of the directory").isGreaterThan(4);
        return;
      } catch (ExecutionException e) {
        assertThat(e).rootCause().hasMessage("Input/output error");
      }
      files.repair(SNAPSHOTS);
      add(spec(node, GROUP));

      restart();
      RaftServer group = node.groups().byId(GROUP).orElseThrow();
      assertThat(group.read(CounterMachine.class::cast).get(30, TimeUnit.SECONDS).commands())
          .as("error at change %d", at)
          .isEmpty();
      stop();
    }
  }

  @Test
  void addsMemberOnlyOnceFilesOfRemovedOneAreDeleted() throws Exception {
    start(groupId -> new CounterMachine());
    restore(backup());
    files.failChanges(SNAPSHOTS, 1);
    node.groups().remove(GROUP, "uid-7", OptionalInt.of(1)).get(30, TimeUnit.SECONDS);
    GroupSpec joining =
        new GroupSpec(GROUP, "other", "g", "default", "Delete", GroupSpec.Mode.JOIN, 2, List.of());

    assertThatThrownBy(() -> add(joining)).hasMessageContaining("old snapshots of group 7");
    files.repair(SNAPSHOTS);
    add(joining);

    restart();
    assertThat(files.list(SNAPSHOTS)).isEmpty();
    assertThat(node.groups().status(GROUP).orElseThrow().commitIndex()).isZero();
  }

  private void add(GroupSpec spec) throws Exception {
    assertThat(node.groups().add(List.of(spec)).get(30, TimeUnit.SECONDS))
        .containsExactly(new AddResult.Created(GROUP));
  }

  private void restart() throws IOException {
    stop();
    files = files.afterKill();
    start(groupId -> new CounterMachine());
  }
}
