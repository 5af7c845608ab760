package io.multiraft.node.etcd.transport;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps new connections waiting while a restarted node catches up. gRPC clients send no calls
 * before the server's first frame, so they use their other endpoints meanwhile. Thread-safe.
 */
public final class ConnectionGate {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionGate.class);

  /** Half of what gRPC clients allow for connecting. */
  static final int MAX_WAIT_SECONDS = 10;

  static final int CHECK_MILLIS = 50;

  /** Null while the gate is open. */
  private Map<Channel, Runnable> waiting;

  /** Shuts the gate while the condition holds, for a limited time. Called at most once. */
  public void shutWhile(BooleanSupplier isBehind, ScheduledExecutorService timer) {
    if (isBehind.getAsBoolean()) {
      synchronized (this) {
        waiting = new LinkedHashMap<>();
      }
      timer.schedule(this::open, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
      checkLater(isBehind, timer);
    }
  }

  private void checkLater(BooleanSupplier isBehind, ScheduledExecutorService timer) {
    timer.schedule(
        () -> {
          if (isShut() && isBehind.getAsBoolean()) {
            checkLater(isBehind, timer);
          } else {
            open();
          }
        },
        CHECK_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  /** Runs the action once the gate is open, unless the connection closes while it waits. */
  public void pass(Channel connection, Runnable action) {
    if (addIfShut(connection, action)) {
      connection.closeFuture().addListener(closed -> remove(connection));
    } else {
      action.run();
    }
  }

  private synchronized boolean isShut() {
    return waiting != null;
  }

  private synchronized boolean addIfShut(Channel connection, Runnable action) {
    if (isShut()) {
      waiting.put(connection, action);
    }
    return isShut();
  }

  private synchronized void remove(Channel connection) {
    if (isShut()) {
      waiting.remove(connection);
    }
  }

  private void open() {
    List<Runnable> actions;
    synchronized (this) {
      actions = isShut() ? List.copyOf(waiting.values()) : List.of();
      waiting = null;
    }
    if (!actions.isEmpty()) {
      LOG.info("Serving {} gRPC connections that waited for groups to catch up", actions.size());
    }
    actions.forEach(Runnable::run);
  }
}
