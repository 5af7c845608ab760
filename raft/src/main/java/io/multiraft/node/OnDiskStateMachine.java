package io.multiraft.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * A state machine that keeps its state on disk, for example in an embedded database. After a
 * restart it continues where its disk ends, so only the commands after that are applied again. The
 * log is shortened whenever {@link #sync} has returned. The whole state is written as a snapshot
 * only for members that lag too far, and for backups.
 *
 * <p><b>Life.</b> The factory creates the object, which must not touch the disk yet. {@link #open}
 * comes first, and once it has returned, {@link #close} comes last, after all snapshots and reads.
 * The next object of the same member is opened only after that.
 *
 * <p><b>Crashes.</b> {@link #apply} stores the changes of a batch and the index of its last entry
 * together: after a crash both are there or neither, and never without the batches before. It need
 * not wait for the disk.
 */
public interface OnDiskStateMachine extends StateMachine {
  /**
   * Opens the state, or creates an empty one. Only {@link #isWatched}, {@link #acceptsRaftClients},
   * {@link UrgentCommands#isUrgent}, {@link DescribedState#describe} and the methods of {@link
   * ObjectSnapshots} may be called before this returns, or after {@link #close}.
   *
   * @param directory belongs to this state machine alone, and is deleted with the member. Empty for
   *     a new state
   * @return the index stored with the last batch, 0 if there was none
   * @throws IOException if the state cannot be opened; then nothing may stay open
   */
  long open(Path directory) throws IOException;

  /**
   * {@inheritDoc}
   *
   * <p>The index of the last entry must be stored together with the changes.
   */
  @Override
  List<byte[]> apply(List<CommittedEntry> batch);

  /**
   * Makes everything durable that was applied: it must survive a loss of power. Nothing is applied
   * meanwhile.
   */
  void sync() throws IOException;

  /**
   * Reads a state that {@link Snapshot#writeTo} wrote on any member. Called only right after {@link
   * #open} with an empty directory; a crash or an exception discards the directory.
   */
  @Override
  void restore(InputStream in) throws IOException;
}
