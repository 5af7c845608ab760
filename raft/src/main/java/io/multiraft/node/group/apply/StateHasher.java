package io.multiraft.node.group.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.multiraft.node.CommittedEntry;
import io.multiraft.node.NodeVersion;
import io.multiraft.node.StateMachine;
import io.multiraft.node.raft.core.Prefetched;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Hashes the results of a state machine for each window of the log, together with the state at the
 * end of the window. Windows are aligned to the log index, so they are the same on all members.
 * Used by one thread at a time, the one that applies.
 */
public final class StateHasher {
  private static final long RELEASE = crcOf(NodeVersion.CURRENT.getBytes(UTF_8));

  private final int windowEntries;
  @Prefetched private final CRC32C crc = new CRC32C();
  private long results;

  /** First index of the current window, 0 if its beginning was missed. */
  private long firstIndex = 1;

  /**
   * @param windowEntries length of a window
   */
  public StateHasher(int windowEntries) {
    this.windowEntries = windowEntries;
  }

  private static long crcOf(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return crc.getValue();
  }

  /** Restarts after a restore at this index. */
  void restart(long index) {
    results = 0;
    firstIndex = index % windowEntries == 0 ? index + 1 : 0;
  }

  /** Last index of the window that contains this index. */
  long endOfWindow(long index) {
    return ((index - 1) / windowEntries + 1) * windowEntries;
  }

  /** Whether a window ends with this index. */
  boolean isEnd(long index) {
    return index % windowEntries == 0;
  }

  /**
   * Adds applied entries of the current window.
   *
   * @param commands the commands among them
   * @return the hash, if the window is complete and the state machine supports comparison
   */
  Optional<WindowHash> applied(
      long toIndex, List<CommittedEntry> commands, List<byte[]> answers, StateMachine machine) {
    for (int i = 0; i < answers.size(); i++) {
      crc.reset();
      crc.update(answers.get(i));
      results = mix(results ^ mix(commands.get(i).index()) + crc.getValue());
    }
    if (!isEnd(toIndex)) {
      return Optional.empty();
    }
    long first = firstIndex;
    int machineFormat = first == 0 ? 0 : machine.comparisonFormat();
    Optional<WindowHash> window =
        machineFormat == 0
            ? Optional.empty()
            : Optional.of(
                new WindowHash(
                    first,
                    toIndex,
                    mix(RELEASE ^ (long) machineFormat << 32),
                    mix(results ^ mix(machine.stateHash()))));
    restart(toIndex);
    return window;
  }

  /** The finalizer of splitmix64. */
  private static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
