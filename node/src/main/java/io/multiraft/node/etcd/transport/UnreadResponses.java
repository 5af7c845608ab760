package io.multiraft.node.etcd.transport;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Bounds the responses that one connection's client has not read yet. grpc-java buffers responses
 * until HTTP/2 flow control lets them out, without a limit. When there is no room, the response of
 * a read is discarded and the read is repeated later. Writes cannot be repeated: their clients only
 * learn that the write was applied. Thread-safe.
 */
public final class UnreadResponses {
  /** Responses up to this size have a separate budget, so they never wait for larger ones. */
  static final int MAX_SMALL_RESPONSE_BYTES = 64 << 10;

  /** Budget of small responses; may be exceeded by one. */
  static final int MAX_SMALL_TOTAL_BYTES = 64 << 20;

  /** Budget of reads; may be exceeded by one response. */
  public static final int MAX_READ_BYTES = 8 << 20;

  /** Budget of writes; may be exceeded by one response. */
  public static final int MAX_WRITE_BYTES = 64 << 20;

  /** A repeated read keeps its room unless its response has grown by more than this factor. */
  private static final int MAX_GROWTH = 2;

  private final Executor executor;
  private final ReadBudget nodeBudget;
  private final Map<Call, Runnable> waitingReads = new LinkedHashMap<>();
  private long smallBytes;
  private long readBytes;
  private long writeBytes;

  /**
   * A read takes its room only after it was repeated, so a second one might be repeated in vain.
   */
  private boolean retrying;

  /**
   * @param executor runs long reads, and repeats those that had to wait
   * @param nodeBudget large reads need room there, too
   */
  public UnreadResponses(Executor executor, ReadBudget nodeBudget) {
    this.nodeBudget = nodeBudget;
    this.executor = executor;
  }

  /** Runs the connection's reads that may take long. */
  public Executor readExecutor() {
    return executor;
  }

  /** A call with a single response. */
  public final class Call {
    private long reservedSmallBytes;
    private long reservedReadBytes;
    private long reservedWriteBytes;
    private boolean ended;

    /**
     * Reserves room for the response of a read; returns false if it must not be sent now.
     *
     * @param again repeats the read; run once there is room
     */
    public boolean reserveRead(int answerBytes, Runnable again) {
      synchronized (UnreadResponses.this) {
        if (reservedReadBytes > 0) { // it has waited for the node's budget
          if (answerBytes <= MAX_GROWTH * reservedReadBytes) {
            return true;
          }
          releaseRead();
        }
        if (ended || reserveSmall(answerBytes)) {
          return !ended;
        }
        if (answerBytes <= MAX_SMALL_RESPONSE_BYTES || readBytes >= MAX_READ_BYTES) {
          waitingReads.put(this, again);
          return false;
        }
        reservedReadBytes = answerBytes;
        readBytes += answerBytes;
        return nodeBudget.acquire(this, answerBytes, () -> executor.execute(again));
      }
    }

    /** Reserves room for the response of a write; returns false if there is none. */
    public boolean reserveWrite(int answerBytes) {
      synchronized (UnreadResponses.this) {
        if (ended || reserveSmall(answerBytes)) {
          return true;
        }
        if (answerBytes <= MAX_SMALL_RESPONSE_BYTES || writeBytes >= MAX_WRITE_BYTES) {
          return false;
        }
        reservedWriteBytes = answerBytes;
        writeBytes += answerBytes;
        return true;
      }
    }

    private boolean reserveSmall(int answerBytes) {
      if (answerBytes > MAX_SMALL_RESPONSE_BYTES || smallBytes >= MAX_SMALL_TOTAL_BYTES) {
        return false;
      }
      reservedSmallBytes = answerBytes;
      smallBytes += answerBytes;
      return true;
    }

    /** Called when the client has read the response or cancelled the call. */
    public void release() {
      synchronized (UnreadResponses.this) {
        ended = true;
        smallBytes -= reservedSmallBytes;
        writeBytes -= reservedWriteBytes;
        reservedSmallBytes = 0;
        reservedWriteBytes = 0;
        waitingReads.remove(this);
        releaseRead();
      }
      retryNext();
    }

    private void releaseRead() {
      if (reservedReadBytes > 0) {
        readBytes -= reservedReadBytes;
        reservedReadBytes = 0;
        nodeBudget.release(this);
      }
    }
  }

  /** Repeats the oldest waiting read if there is room, then the next one. */
  private void retryNext() {
    Runnable again;
    synchronized (this) {
      if (retrying
          || readBytes >= MAX_READ_BYTES
          || smallBytes >= MAX_SMALL_TOTAL_BYTES
          || waitingReads.isEmpty()) {
        return;
      }
      retrying = true;
      again = waitingReads.remove(waitingReads.keySet().iterator().next());
    }
    executor.execute(
        () -> {
          try {
            again.run();
          } finally {
            synchronized (this) {
              retrying = false;
            }
            retryNext();
          }
        });
  }
}
