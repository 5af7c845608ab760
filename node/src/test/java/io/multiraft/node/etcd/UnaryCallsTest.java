package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.multiraft.node.etcd.transport.UnreadResponses;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class UnaryCallsTest {
  private final List<Throwable> fatal = new ArrayList<>();
  private final List<Throwable> told = new ArrayList<>();
  private final UnaryCalls calls = new UnaryCalls(8_000, fatal::add);
  private final StreamObserver<String> client =
      new StreamObserver<>() {
        @Override
        public void onNext(String value) {}

        @Override
        public void onError(Throwable failure) {
          told.add(failure);
        }

        @Override
        public void onCompleted() {}
      };

  @Test
  void reportsAnyExceptionToClient() {
    calls.answer(
        client,
        () -> {
          throw new NoClassDefFoundError("asked to throw");
        });
    assertThat(told).singleElement().asString().contains("internal error; see the log of the node");
    assertThat(fatal).isEmpty();
  }

  /** Clients with short deadlines ask a group without a leader again and again. */
  @Test
  void cancelledReadKeepsNoRequestWhileItsBarrierIsPending() throws Exception {
    CompletableFuture<Void> barrier = new CompletableFuture<>();
    CompletableFuture<WeakReference<RangeRequest>> received = new CompletableFuture<>();
    KVGrpc.KVImplBase service =
        new KVGrpc.KVImplBase() {
          @Override
          public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            Context.current()
                .withValues(
                    CallContext.EXECUTOR,
                    Runnable::run,
                    CallContext.UNREAD_RESPONSES,
                    new UnreadResponses(Runnable::run))
                .run(
                    () ->
                        calls.answerRead(
                            observer,
                            barrier,
                            () -> RangeResponse.newBuilder().setCount(request.getLimit()).build()));
            received.complete(new WeakReference<>(request));
          }
        };
    String name = InProcessServerBuilder.generateName();
    Server server = InProcessServerBuilder.forName(name).addService(service).build().start();
    ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    try {
      Future<RangeResponse> call =
          KVGrpc.newFutureStub(channel).range(RangeRequest.newBuilder().setLimit(1).build());
      WeakReference<RangeRequest> request = received.get(60, TimeUnit.SECONDS);
      call.cancel(true);

      Awaitility.await("the request is collected")
          .atMost(60, TimeUnit.SECONDS)
          .until(
              () -> {
                System.gc();
                return request.get() == null;
              });
      assertThat(barrier.getNumberOfDependents()).isEqualTo(1);
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  @Test
  void virtualMachineErrorIsFatal() {
    OutOfMemoryError error = new OutOfMemoryError("asked to throw");
    calls.answer(
        client,
        () -> {
          throw error;
        });
    assertThat(fatal).containsExactly(error);
  }
}
