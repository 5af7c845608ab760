package io.multiraft.node.etcd.forward;

import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;

/**
 * Runs the callbacks of one forwarded call, which grpc-java keeps in order. A large response goes
 * to a worker: parsing it and encoding it again, perhaps as JSON, can take longer than an election
 * timeout. A small one stays on the event loop, which costs less.
 */
final class ResponseExecutor extends ClientStreamTracer implements Executor {
  private static final int MAX_LOOP_BYTES = 16 << 10;

  private final Executor workers;
  private final IntPredicate reserve;
  private volatile boolean onWorker;

  /**
   * @param reserve gets the size of each response; false if it must not wait in memory
   */
  ResponseExecutor(Executor workers, IntPredicate reserve) {
    this.workers = workers;
    this.reserve = reserve;
  }

  CallOptions addTo(CallOptions options) {
    return options
        .withExecutor(this)
        .withStreamTracerFactory(
            new Factory() {
              @Override
              public ClientStreamTracer newClientStreamTracer(StreamInfo info, Metadata headers) {
                return ResponseExecutor.this;
              }
            });
  }

  /** Called before the message is parsed. Nodes do not compress. */
  @Override
  public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
    onWorker = reserve.test((int) wireBytes) && wireBytes > MAX_LOOP_BYTES;
  }

  @Override
  public void execute(Runnable callbacks) {
    if (onWorker) {
      workers.execute(callbacks);
    } else {
      callbacks.run();
    }
  }
}
