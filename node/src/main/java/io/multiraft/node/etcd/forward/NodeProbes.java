package io.multiraft.node.etcd.forward;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks that nodes still answer while calls are forwarded to them. A machine that loses power
 * closes no connection, and gRPC's keepalive needs at least ten seconds to notice. Thread-safe.
 */
final class NodeProbes {
  static final int INTERVAL_SECONDS = 1;
  private static final int ANSWER_SECONDS = 2;

  /** A running call that has sent a message to a node. */
  interface Waiter {
    boolean awaitsAnswer();

    void onNodeSilent();
  }

  /** Stands for the calls whose answers are not tracked. */
  private static final Waiter ANY_CALL =
      new Waiter() {
        @Override
        public boolean awaitsAnswer() {
          return true;
        }

        @Override
        public void onNodeSilent() {}
      };

  private final Executor afterInterval;
  private final Function<InetSocketAddress, ManagedChannel> channels;
  private final Consumer<InetSocketAddress> onSilent;
  private final Map<InetSocketAddress, Set<Waiter>> waiters = new ConcurrentHashMap<>();

  NodeProbes(
      Executor afterInterval,
      Function<InetSocketAddress, ManagedChannel> channels,
      Consumer<InetSocketAddress> onSilent) {
    this.afterInterval = afterInterval;
    this.channels = channels;
    this.onSilent = onSilent;
  }

  /** Probes the node soon, once for all calls until then. */
  void schedule(InetSocketAddress node) {
    Set<Waiter> known = waiters.get(node);
    if (known == null || !known.contains(ANY_CALL)) { // spares most calls the lock
      scheduleIfUnanswered(node, ANY_CALL);
    }
  }

  /** Probes the node soon, unless all its waiters have their answers by then. */
  void scheduleIfUnanswered(InetSocketAddress node, Waiter waiter) {
    waiters.compute(
        node,
        (key, known) -> {
          Set<Waiter> all = known == null ? ConcurrentHashMap.newKeySet() : known;
          if (all.isEmpty()) {
            afterInterval.execute(() -> probeIfUnanswered(node));
          }
          all.add(waiter);
          return all;
        });
  }

  private void probeIfUnanswered(InetSocketAddress node) {
    List<Waiter> unanswered = waiters.remove(node).stream().filter(Waiter::awaitsAnswer).toList();
    if (!unanswered.isEmpty()) {
      probe(node, unanswered);
    }
  }

  private void probe(InetSocketAddress node, List<Waiter> unanswered) {
    Metadata headers = new Metadata();
    headers.put(ForwardHeaders.FORWARDED, ForwardHeaders.ANY_GROUP); // not counted as a request

    ask(
        node,
        HealthGrpc.getCheckMethod(),
        HealthCheckRequest.getDefaultInstance(),
        headers,
        (status, trailers) -> {
          if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            onSilent.accept(node);
            unanswered.forEach(Waiter::onNodeSilent);
          }
        });
  }

  /** Makes a call of which only the status matters, with a short deadline. */
  <Q, R> void ask(
      InetSocketAddress node,
      MethodDescriptor<Q, R> method,
      Q request,
      Metadata headers,
      BiConsumer<Status, Metadata> onClose) {
    ManagedChannel channel = channels.apply(node);
    channel.resetConnectBackoff();
    CallOptions options =
        CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS);
    Context caller = Context.ROOT.attach();
    try {
      ClientCall<Q, R> call = channel.newCall(method, options);
      call.start(
          new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
              onClose.accept(status, trailers);
            }
          },
          headers);
      call.request(1);
      call.sendMessage(request);
      call.halfClose();
    } finally {
      Context.ROOT.detach(caller);
    }
  }
}
