package io.multiraft.node.group.snapshot;

import io.multiraft.node.group.loop.AsyncSemaphore;
import java.util.concurrent.Executor;

/**
 * A group's place among the snapshots, syncs or transfers that a node runs at a time. Used on the
 * group's event loop.
 */
final class Permit {
  private final AsyncSemaphore permits;
  private final Executor loop;

  /** Null unless it waits. */
  private Request request;

  private int heldShares;

  Permit(AsyncSemaphore permits, Executor loop) {
    this.permits = permits;
    this.loop = loop;
  }

  /** Waits for so many shares. Must be neither held nor waiting. */
  void acquire(String lane, int shares, Runnable onGranted) {
    request = new Request(shares, onGranted);
    request.task = permits.acquire(lane, shares, request);
  }

  boolean isWaiting() {
    return request != null;
  }

  /** Whether it waits for more shares than these. */
  boolean waitsForMoreThan(int shares) {
    return request != null && request.shares > shares;
  }

  boolean isHeld() {
    return heldShares > 0;
  }

  /** Stops waiting; returns false if it does not wait, or its turn has just come. */
  boolean tryCancel() {
    if (request == null || !permits.cancel(request.task)) {
      return false;
    }
    request = null;
    return true;
  }

  /** Keeps only so many shares. Must be held. */
  void shrink(int shares) {
    permits.release(heldShares - shares);
    heldShares = shares;
  }

  /** Gives the held shares to another thread, which returns them by running the result once. */
  Runnable handOver() {
    int shares = heldShares;
    heldShares = 0;
    return () -> permits.release(shares);
  }

  /** Returns the permit, or stops waiting for it. May be repeated. */
  void release() {
    tryCancel();
    request = null;
    permits.release(heldShares);
    heldShares = 0;
  }

  private final class Request implements Runnable {
    private final int shares;
    private final Runnable onGranted;
    private AsyncSemaphore.Task task;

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
