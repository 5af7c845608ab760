package io.multiraft.node.client;

import io.multiraft.RaftGroup;
import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.CallbackThreads;
import io.multiraft.node.client.typed.Scheduler;
import io.multiraft.node.client.typed.TypedGroup;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.NodeTransport;
import io.multiraft.node.port.SocketTransport;
import io.multiraft.node.raft.EntryType;
import io.multiraft.node.raft.LogEntry;
import io.multiraft.node.wire.MessageType;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A client for groups. It finds and follows the leader of each group, and pipelines requests over
 * one connection to each node, for any number of groups and threads.
 *
 * <pre>{@code
 * try (RaftClient client = RaftClient.connect(ClientConfig.of(List.of("a:7000", "b:7000")))) {
 *   client.append(7, command).thenAccept(result -> ...);
 *   byte[] answer = client.read(7, question).get();
 * }
 * }</pre>
 *
 * <p>Thread-safe. Only {@link #close} blocks. Futures fail with {@link RaftClientException}, and
 * complete on the client's single thread, so continuations must not block; they may send further
 * requests. Commands that one thread appends to a group are committed in that order, unless the
 * leader changes. A command whose outcome is unknown is never sent twice.
 */
public final class RaftClient implements AutoCloseable {
  private static final int SWEEP_MILLIS = 100;
  private static final String LOOP_ENDED = "the client's event loop has ended";

  /** A task for the event loop. */
  interface Submission {
    void run();

    /** Called instead, on any thread, if the event loop has ended. */
    void reject(String reason);
  }

  private record Task(Runnable action, Consumer<String> rejected) implements Submission {
    @Override
    public void run() {
      action.run();
    }

    @Override
    public void reject(String reason) {
      rejected.accept(reason);
    }
  }

  private final ClientConfig config;
  private final NodeTransport transport;
  private final boolean ownsTransport;
  private final EventLoop loop;
  private final Router router;
  private final Queue<Submission> submitted = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean drainScheduled = new AtomicBoolean();
  private final OutstandingRequests outstanding;
  private final ScheduledFuture<?> sweeps;
  private CallbackThreads callbacks;
  private volatile boolean closed;

  private RaftClient(ClientConfig config, NodeTransport transport, boolean ownsTransport) {
    this.config = config;
    this.transport = transport;
    this.ownsTransport = ownsTransport;
    this.outstanding =
        new OutstandingRequests(config.maxOutstandingRequests(), config.maxOutstandingBytes());
    this.loop = transport.nextLoop();
    this.router = new Router(config, transport, loop);
    this.sweeps =
        loop.scheduleWithFixedDelay(
            router::sweep, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Creates a client with its own thread. It connects when the first request is sent. */
  public static RaftClient connect(ClientConfig config) {
    return new RaftClient(config, new SocketTransport(1), true);
  }

  /** Creates a client on the event loops of a transport, which the caller closes. */
  public static RaftClient on(NodeTransport transport, ClientConfig config) {
    return new RaftClient(config, transport, false);
  }

  /**
   * Returns a group whose state machine was made with {@code StateMachineBuilder}, for typed
   * commands and queries. Its futures complete on threads of the client, where they may block.
   */
  public RaftGroup group(int groupId) {
    return group(groupId, callbackThreads());
  }

  /** They end when they are idle, so a closed client can still complete its futures. */
  private synchronized Executor callbackThreads() {
    if (callbacks == null) {
      callbacks = new CallbackThreads("raft-client-callback");
      if (!closed) {
        Future<?> checks = callbacks.watchFrom(loop);
        sweeps.addListener(cancelled -> checks.cancel(false));
      }
    }
    return callbacks;
  }

  /** Like {@link #group(int)}; futures complete on this executor. */
  public RaftGroup group(int groupId, Executor executor) {
    return new TypedGroup(new ClientChannel(this, groupId), Scheduler.on(executor));
  }

  /** Whether another request would be accepted, or fail for another reason than the limits. */
  boolean hasRoom() {
    return closed || outstanding.hasRoom();
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Replicates a command. The future completes with the state machine's result after the command is
   * committed and applied.
   *
   * @param command not copied, so it must not be changed afterwards
   */
  public CompletableFuture<byte[]> append(int groupId, byte[] command) {
    return submit(MessageType.CLIENT_REQUEST, groupId, command);
  }

  /**
   * Queries the group's state machine ({@code StateMachine.query}). The read is linearizable: it
   * sees everything that was acknowledged before this call.
   *
   * @param question not copied, so it must not be changed afterwards
   */
  public CompletableFuture<byte[]> read(int groupId, byte[] question) {
    return submit(MessageType.READ_REQUEST, groupId, question);
  }

  private CompletableFuture<byte[]> submit(MessageType type, int groupId, byte[] payload) {
    if (payload.length > config.maxOutstandingBytes()) {
      String reason =
          "the request exceeds the client's limit of " + config.maxOutstandingBytes() + " bytes";
      return CompletableFuture.failedFuture(new RaftClientException(Kind.PERMANENT, reason));
    }
    CompletableFuture<byte[]> result = closed ? null : outstanding.admit(payload.length);
    if (result == null) {
      String reason = closed ? "the client is closed" : "too many outstanding requests";
      return CompletableFuture.failedFuture(new RaftClientException(Kind.PASSING, reason));
    }
    enqueue(
        new GroupCall(
            router,
            type,
            groupId,
            LogEntry.checked(EntryType.APP_LOG, payload),
            deadlineNanos(),
            result));
    return result;
  }

  private long deadlineNanos() {
    return transport.nanoTime() + TimeUnit.MILLISECONDS.toNanos(config.requestTimeoutMillis());
  }

  /** Tasks of one turn of the event loop share a flush for each node. */
  private void enqueue(Submission task) {
    submitted.add(task);
    if (drainScheduled.compareAndSet(false, true)) {
      try {
        loop.execute(this::drain);
      } catch (RejectedExecutionException e) {
        runSubmitted(waiting -> waiting.reject(LOOP_ENDED));
      }
    }
  }

  private void drain() {
    runSubmitted(Submission::run);
    router.flush();
  }

  private void runSubmitted(Consumer<Submission> step) {
    drainScheduled.set(false);
    for (Submission next = submitted.poll(); next != null; next = submitted.poll()) {
      step.accept(next);
    }
  }

  /**
   * Asks one node for its report on a group. Fails with {@link RaftClientException} of kind PASSING
   * if the node does not respond in time, and of kind PERMANENT if the endpoint is no address.
   */
  public CompletableFuture<GroupReport> ask(String endpoint, int groupId) {
    try {
      HostPort.parseWithHost(endpoint);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(
          new RaftClientException(Kind.PERMANENT, e.getMessage()));
    }
    CompletableFuture<GroupReport> answer = new CompletableFuture<>();
    InfoCall.Outcome outcome =
        new InfoCall.Outcome() {
          @Override
          public void onReport(NodeConnection from, GroupReport report) {
            answer.complete(report);
          }

          @Override
          public void onFailure(String reason) {
            answer.completeExceptionally(new RaftClientException(Kind.PASSING, reason));
          }
        };
    InfoCall call = new InfoCall(groupId, deadlineNanos(), outcome);
    enqueue(new Task(() -> router.ask(endpoint, call), outcome::onFailure));
    return answer;
  }

  /**
   * Closes the connections and fails all outstanding requests. Blocks until this is done, except
   * when called by a continuation.
   */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    sweeps.cancel(false);
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable end =
        () -> {
          router.close();
          done.complete(null);
        };
    // If the event loop has ended, no other thread uses the router.
    enqueue(new Task(end, ended -> end.run()));
    if (!loop.inEventLoop()) {
      done.join();
    }
    if (ownsTransport) {
      transport.close();
    }
  }
}
