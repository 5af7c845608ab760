package io.multiraft.node.client;

import io.multiraft.node.client.RaftClientException.Kind;
import io.multiraft.node.client.typed.GroupChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One group, through a client. */
record ClientChannel(RaftClient client, int groupId) implements GroupChannel {
  @Override
  public CompletableFuture<byte[]> append(byte[] command) {
    return client.append(groupId, command);
  }

  @Override
  public CompletableFuture<byte[]> query(byte[] question) {
    return client.read(groupId, question);
  }

  @Override
  public boolean hasRoom() {
    return client.hasRoom();
  }

  @Override
  public boolean isClosed() {
    return client.isClosed();
  }

  @Override
  public RuntimeException toClientException(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RaftClientException known
        ? known
        : new RaftClientException(Kind.UNKNOWN_OUTCOME, cause.toString());
  }
}
