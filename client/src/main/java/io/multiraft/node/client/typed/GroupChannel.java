package io.multiraft.node.client.typed;

import java.util.concurrent.CompletableFuture;

/** The way to one group for payloads. Thread-safe; futures may complete on any thread. */
public interface GroupChannel {
  int groupId();

  CompletableFuture<byte[]> append(byte[] command);

  CompletableFuture<byte[]> query(byte[] question);

  /** Whether another write would be accepted now. */
  boolean hasRoom();

  /** Whether all later calls will fail, so that it is useless to repeat one. */
  default boolean isClosed() {
    return false;
  }

  /** Returns the exception for the program when a future of this channel failed. */
  RuntimeException toClientException(Throwable failure);
}
