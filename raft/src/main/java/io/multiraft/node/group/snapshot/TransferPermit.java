package io.multiraft.node.group.snapshot;

import io.multiraft.node.group.loop.AsyncSemaphore;
import java.util.concurrent.Executor;

/** One transfer's place among those that a node runs at a time. Used on the group's event loop. */
final class TransferPermit {
  /** A file of one piece mostly waits for round trips, so many share a permit. */
  private static final int SMALL_FILE_SHARES = AsyncSemaphore.SHARES / 16;

  private final AsyncSemaphore permits;
  private final Executor loop;

  /** Null unless it waits. */
  private Request request;

  private int heldShares;

  TransferPermit(AsyncSemaphore permits, Executor loop) {
    this.permits = permits;
    this.loop = loop;
  }

  private static int shares(long fileBytes) {
    return fileBytes <= SendWindow.PIECE_BYTES ? SMALL_FILE_SHARES : AsyncSemaphore.SHARES;
  }

  /** Waits for the turn of a file of at most this size. Must be neither held nor waiting. */
  void acquire(String lane, long fileBytes, Runnable onGranted) {
    request = new Request(shares(fileBytes), onGranted);
    permits.acquire(lane, request.shares, request);
  }

  boolean isWaiting() {
    return request != null;
  }

  boolean isHeld() {
    return heldShares > 0;
  }

  /** Returns what a file of this size does not need. Must be held. */
  void shrink(long fileBytes) {
    permits.release(heldShares - shares(fileBytes));
    heldShares = shares(fileBytes);
  }

  /** Returns the permit, or stops waiting for it. May be repeated. */
  void release() {
    if (request != null) {
      permits.cancel(request);
      request = null;
    }
    permits.release(heldShares);
    heldShares = 0;
  }

  private final class Request implements Runnable {
    private final int shares;
    private final Runnable onGranted;

    Request(int shares, Runnable onGranted) {
      this.shares = shares;
      this.onGranted = onGranted;
    }

    @Override
    public void run() {
      loop.execute(this::granted);
    }

    private void granted() {
      if (request == this) {
        request = null;
        heldShares = shares;
        onGranted.run();
      } else {
        permits.release(shares); // it was cancelled too late
      }
    }
  }
}
