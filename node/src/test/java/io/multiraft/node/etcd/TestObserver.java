package io.multiraft.node.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.function.Consumer;

/** The client side of a call without a connection. */
class TestObserver<T> extends ServerCallStreamObserver<T> {
  private final Consumer<T> onNext;
  private Runnable onCancel = () -> {};
  private Runnable onClose = () -> {};
  private Runnable onReady = () -> {};
  private boolean cancelled;
  private boolean ready = true;

  /** The number of messages that the server has requested. */
  int requested;

  int readyThresholdBytes;

  TestObserver(Consumer<T> onNext) {
    this.onNext = onNext;
  }

  /** The client has read everything. */
  void close() {
    onClose.run();
  }

  void cancel() {
    cancelled = true;
    onCancel.run();
  }

  /** Sets whether the client can receive responses. */
  void setReady(boolean ready) {
    this.ready = ready;
    if (ready) {
      onReady.run();
    }
  }

  @Override
  public void onNext(T value) {
    onNext.accept(value);
  }

  @Override
  public void onError(Throwable failure) {
    throw new AssertionError("the call fails", failure);
  }

  @Override
  public void onCompleted() {}

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public void setOnCancelHandler(Runnable handler) {
    onCancel = handler;
  }

  @Override
  public void setOnCloseHandler(Runnable handler) {
    onClose = handler;
  }

  @Override
  public boolean isReady() {
    return ready;
  }

  @Override
  public void setOnReadyHandler(Runnable handler) {
    onReady = handler;
  }

  @Override
  public void setOnReadyThreshold(int bytes) {
    readyThresholdBytes = bytes;
  }

  @Override
  public void request(int count) {
    requested += count;
  }

  @Override
  public void disableAutoRequest() {}

  @Override
  @Deprecated
  public void disableAutoInboundFlowControl() {}

  @Override
  public void setMessageCompression(boolean enable) {}

  @Override
  public void setCompression(String compression) {}
}
