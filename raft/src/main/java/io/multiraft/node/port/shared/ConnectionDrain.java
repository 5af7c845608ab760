package io.multiraft.node.port.shared;

import io.multiraft.node.wire.GoAwayFrame;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Ends an incoming Raft connection so that no command on it has an unknown outcome. First all
 * connections {@link #finishCommands}, since one may bring the commit index that another waits for;
 * then they {@link #goAway}. An instance is used on its connection's event loop.
 */
public final class ConnectionDrain {
  private static final AttributeKey<ConnectionDrain> KEY =
      AttributeKey.valueOf(ConnectionDrain.class, "drain");

  private final Channel channel;
  private final ResponseWriter<?> responses;
  private boolean goAwayEnabled;
  private boolean goAwaySent;
  private long lastRequestId;
  private int unansweredCommands;

  /** Null while commands are accepted. */
  private CompletableFuture<Void> commandsFinished;

  private ConnectionDrain(Channel channel, ResponseWriter<?> responses) {
    this.channel = channel;
    this.responses = responses;
  }

  static ConnectionDrain install(Channel channel, ResponseWriter<?> responses) {
    ConnectionDrain drain = new ConnectionDrain(channel, responses);
    channel.attr(KEY).set(drain);
    return drain;
  }

  /** Refuses further commands. Completes when the earlier ones are answered. Any thread. */
  public static CompletableFuture<Void> finishCommands(Collection<Channel> connections) {
    return forEach(connections, ConnectionDrain::refuseCommands);
  }

  /**
   * Tells the other ends which requests were not handled. Completes when they have closed the
   * connections: a close here would fail their writes before they have read it. Any thread.
   */
  public static CompletableFuture<Void> goAway(Collection<Channel> connections) {
    return forEach(connections, ConnectionDrain::sendGoAway);
  }

  private static CompletableFuture<Void> forEach(
      Collection<Channel> connections, BiConsumer<ConnectionDrain, CompletableFuture<Void>> step) {
    return CompletableFuture.allOf(
        connections.stream()
            .map(connection -> connection.attr(KEY).get())
            .filter(drain -> drain != null) // other protocols have none
            .map(drain -> drain.start(step))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> start(BiConsumer<ConnectionDrain, CompletableFuture<Void>> step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    channel.closeFuture().addListener(closed -> done.complete(null));
    channel.eventLoop().execute(() -> step.accept(this, done));
    return done;
  }

  private void refuseCommands(CompletableFuture<Void> done) {
    commandsFinished = done;
    completeIfFinished();
  }

  private void completeIfFinished() {
    if (commandsFinished != null && unansweredCommands == 0) {
      commandsFinished.complete(null);
    }
  }

  private void sendGoAway(CompletableFuture<Void> done) {
    if (goAwayEnabled) {
      goAwaySent = true;
      responses.run(); // first: the other end reads nothing after go_away

      channel.writeAndFlush(GoAwayFrame.of(lastRequestId));
    } else {
      done.complete(null);
    }
  }

  /** The other end understands {@link GoAwayFrame}. */
  void enableGoAway() {
    goAwayEnabled = true;
  }

  /** Records a request. Returns false if it must be dropped, since its sender will repeat it. */
  boolean tryAccept(RequestFrame request) {
    if (goAwaySent) {
      return false;
    }
    lastRequestId = Math.max(lastRequestId, request.requestId());
    if (request.type() == MessageType.CLIENT_REQUEST) {
      unansweredCommands++;
    }
    return true;
  }

  /** Whether this is a command that must go to another node. */
  boolean refuses(RequestFrame request) {
    return commandsFinished != null && request.type() == MessageType.CLIENT_REQUEST;
  }

  /** The response to an accepted command is being written. */
  void commandAnswered() {
    unansweredCommands--;
    completeIfFinished();
  }
}
