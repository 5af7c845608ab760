package io.multiraft.bench.load;

import java.util.concurrent.CompletableFuture;

/**
 * One system's public client, as the load sees it. All groups of a cluster are reached through one
 * client; {@link #put} may be called from any thread and must not block.
 */
public interface Client extends AutoCloseable {
  /** Learns how a write went, once, on any thread. */
  interface Outcome {
    /**
     * The write has succeeded or failed.
     *
     * @param failure null when the write was acknowledged
     */
    void done(Throwable failure);
  }

  /**
   * What the replicated state machine holds under a key.
   *
   * @param version how often the key was written
   */
  record Stored(long version, byte[] value) {}

  /**
   * Returns once the group's leader takes requests; called before the first write and the last
   * check, for several groups at once.
   */
  void awaitLeader(int group) throws Exception;

  /** One request, one Raft entry, one answer. */
  void put(int group, byte[] key, byte[] value, Outcome outcome);

  /** Reads what was last written, linearizably. */
  CompletableFuture<Stored> get(int group, byte[] key);

  @Override
  void close();
}
