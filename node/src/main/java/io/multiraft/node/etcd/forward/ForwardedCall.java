package io.multiraft.node.etcd.forward;

import com.google.protobuf.MessageLite;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.multiraft.node.etcd.transport.ClientChannels;
import io.multiraft.node.etcd.transport.ConnectionRegistry;
import io.multiraft.node.etcd.transport.ForwardHeaders;
import io.multiraft.node.etcd.transport.GrpcStatus;
import io.multiraft.node.etcd.transport.NodeChannels;
import io.multiraft.node.etcd.transport.UnreadResponses;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A call that another node executes. Messages are passed on one at a time in both directions, as
 * the receiving side has room. Until the node has accepted the call, the client's messages are kept
 * so that they can be sent to another node instead.
 */
final class ForwardedCall<Q, R> extends ServerCall.Listener<Q> {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardedCall.class);
  private static final int MAX_ATTEMPTS = 3;

  /** For streams; the request of a unary call is always kept. */
  private static final int MAX_REPLAY_BYTES = 64 << 10;

  private static final Status RESPONSES_UNREAD =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "etcdserver: too many unread responses; read those first. If this was a write, it was applied");

  private static final Status RESPONSE_TOO_LARGE =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "etcdserver: the response is larger than %d MiB, and this node has no member of the group;"
                  .formatted(NodeChannels.MAX_RESPONSE_BYTES >> 20)
              + " ask for less at a time, or a node that has one. If this was a write, it was applied");

  private final ServerCall<Q, R> client;
  private final Metadata headers;
  private final Deadline deadline;
  private final String group;
  private final GroupLocator locator;
  private final Status statusIfNotFound;
  private final ClientChannels channels;
  private final UnreadResponses.Call unread;

  private ClientCall<Q, R> node;
  private int attempts;

  /** Of the latest attempt; null before the first. */
  private NodeListener listener;

  /** Stays 0 unless this is a LeaseKeepAlive stream. */
  private int unansweredRenewals;

  /** Messages from the client; null once the call can no longer be sent to another node. */
  private List<Q> replayMessages = new ArrayList<>();

  private long replayBytes;
  private boolean halfClosed;
  private volatile boolean ended;

  /** Of the latest attempt; null before the first. */
  private ResponseExecutor responses;

  /** Whether the next client message must be requested once the node has room. */
  private boolean nodeIsFull;

  /** Whether the next node message must be requested once the client has room. */
  private boolean clientIsFull;

  ForwardedCall(
      ServerCall<Q, R> client,
      Metadata headers,
      Deadline deadline,
      String group,
      GroupLocator locator,
      Status statusIfNotFound) {
    this.client = client;
    this.headers = headers;
    this.deadline = deadline;
    this.group = group;
    this.locator = locator;
    this.statusIfNotFound = statusIfNotFound;
    this.channels = client.getAttributes().get(ConnectionRegistry.CLIENT_CHANNELS);
    this.unread = client.getAttributes().get(ConnectionRegistry.UNREAD_RESPONSES).new Call();
  }

  void start() {
    client.request(1);
    locateNode();
  }

  private void locateNode() {
    attempts++;
    locator
        .locate(group)
        .thenAccept(this::onLocated)
        .exceptionally(
            failure -> {
              LOG.error("Cannot forward a call to group {}", group, failure);
              synchronized (this) {
                closeClient(GrpcStatus.of(failure).getStatus());
              }
              return null;
            });
  }

  private synchronized void onLocated(GroupLocator.Location location) {
    if (location instanceof GroupLocator.Location.Node at) {
      send(at.address());
    } else {
      Status why =
          location instanceof GroupLocator.Location.Unavailable refused
              ? refused.status()
              : statusIfNotFound;
      if (why.getCode() == Status.Code.UNAVAILABLE) {
        // before the response, so that the client retries on another connection
        client.getAttributes().get(ConnectionRegistry.GO_AWAY).send();
      }
      closeClient(why);
    }
  }

  private void send(InetSocketAddress address) {
    if (ended) {
      return;
    }
    locator.onForwarding(address);
    responses = new ResponseExecutor(workers(), this::reserve);
    CallOptions options = responses.addTo(CallOptions.DEFAULT.withDeadline(deadline));
    boolean owesRequest = nodeIsFull;
    nodeIsFull = false; // else a new message could overtake the replayed ones
    Context caller = Context.ROOT.attach(); // onCancel cancels it with the client's call
    try {
      ClientCall<Q, R> call =
          channels.channelFor(address, client.getMethodDescriptor()).newCall(method(), options);
      Metadata sent = new Metadata();
      sent.merge(headers);
      node = call;
      listener = new NodeListener(address, call);
      probeIfRenewalsWait();
      // from here on, onClose may run on this thread and clear or replace the field
      call.start(listener, sent);
      replayMessages.forEach(call::sendMessage);
      if (halfClosed) {
        call.halfClose();
      }
      call.request(1);
    } finally {
      Context.ROOT.detach(caller);
    }
    if (owesRequest) {
      requestFromClient();
    }
  }

  /** Lists must not hold up watch events, as on a node that has the group. */
  private Executor workers() {
    return client.getMethodDescriptor() == KVGrpc.getRangeMethod()
        ? client.getAttributes().get(ConnectionRegistry.UNREAD_RESPONSES).readExecutor()
        : client.getAttributes().get(ConnectionRegistry.EXECUTOR);
  }

  /** grpc-java would parse a response also after the call has ended. */
  private MethodDescriptor<Q, R> method() {
    MethodDescriptor<Q, R> method = client.getMethodDescriptor();
    return method.toBuilder()
        .setResponseMarshaller(
            new MethodDescriptor.Marshaller<>() {
              @Override
              public InputStream stream(R response) {
                return method.streamResponse(response);
              }

              @Override
              public R parse(InputStream bytes) {
                return method.parseResponse(ended ? InputStream.nullInputStream() : bytes);
              }
            })
        .build();
  }

  @Override
  public synchronized void onMessage(Q message) {
    if (ended) {
      return;
    }
    if (replayMessages != null) {
      addToReplay(message);
    }
    if (renewsLeases()) {
      unansweredRenewals++;
    }
    if (node != null) {
      probeIfRenewalsWait();
      node.sendMessage(message);
    }
    requestFromClient();
  }

  /** A lease may expire before gRPC's keepalive finds a silent node. */
  private void probeIfRenewalsWait() {
    if (unansweredRenewals > 0) {
      locator.onAwaitingAnswer(listener.address, listener);
    }
  }

  /** On its event loop, the client's next message may arrive before this returns. */
  private void requestFromClient() {
    if (node != null && node.isReady()) {
      client.request(1);
    } else {
      nodeIsFull = true;
    }
  }

  private void addToReplay(Q message) {
    replayBytes += message instanceof MessageLite known ? known.getSerializedSize() : 0;
    if (node != null && !replayMessages.isEmpty() && replayBytes > MAX_REPLAY_BYTES) {
      replayMessages = null;
    } else {
      replayMessages.add(message);
    }
  }

  @Override
  public synchronized void onHalfClose() {
    halfClosed = true;
    if (node != null && !ended) {
      node.halfClose();
    }
  }

  @Override
  public synchronized void onReady() {
    if (clientIsFull && !ended) {
      clientIsFull = false;
      node.request(1);
    }
  }

  @Override
  public synchronized void onCancel() {
    ended = true;
    if (responses != null) {
      responses.execute(unread::release); // behind a response that waits for a worker
    }
    if (node != null) {
      node.cancel("the client has cancelled the call", null);
    }
  }

  /** An interceptor may have closed the client's call, as for a request that has no room. */
  @Override
  public synchronized void onComplete() {
    if (!ended) {
      onCancel();
    }
    unread.release();
  }

  private boolean hasOneResponse() {
    return client.getMethodDescriptor().getType().serverSendsOneMessage();
  }

  private boolean renewsLeases() {
    return client.getMethodDescriptor() == LeaseGrpc.getLeaseKeepAliveMethod();
  }

  private boolean mayWrite() {
    return hasOneResponse() && client.getMethodDescriptor() != KVGrpc.getRangeMethod();
  }

  /** Counts a response before it waits for a worker; ends the call if there is no room for it. */
  private synchronized boolean reserve(int bytes) {
    if (!ended && hasOneResponse() && !unread.reserveWrite(bytes)) {
      closeClient(RESPONSES_UNREAD);
      node.cancel("the client does not read its responses", null);
    }
    return !ended;
  }

  private void closeClient(Status status) {
    if (!ended) {
      ended = true;
      client.close(status, new Metadata());
    }
  }

  /** Receives the node's response. */
  private final class NodeListener extends ClientCall.Listener<R> implements NodeProbes.Waiter {
    private final InetSocketAddress address;
    private final ClientCall<Q, R> nodeCall;

    NodeListener(InetSocketAddress address, ClientCall<Q, R> nodeCall) {
      this.address = address;
      this.nodeCall = nodeCall;
    }

    @Override
    public boolean awaitsAnswer() {
      synchronized (ForwardedCall.this) {
        return !ended && unansweredRenewals > 0;
      }
    }

    /** The client resumes on another member. Without one it stays: the node may only be busy. */
    @Override
    public void onNodeSilent() {
      locator.locate(group).thenAccept(this::cancelIfElsewhere);
    }

    private void cancelIfElsewhere(GroupLocator.Location location) {
      synchronized (ForwardedCall.this) {
        if (awaitsAnswer()
            && location instanceof GroupLocator.Location.Node other
            && !other.address().equals(address)) {
          nodeCall.cancel("the node is silent", null);
        }
      }
    }

    @Override
    public void onHeaders(Metadata fromNode) {
      synchronized (ForwardedCall.this) {
        replayMessages = null;
        if (!ended) {
          client.sendHeaders(new Metadata());
        }
      }
    }

    @Override
    public void onMessage(R message) {
      synchronized (ForwardedCall.this) {
        if (ended) {
          return;
        }
        if (renewsLeases()) {
          unansweredRenewals--;
        }
      }
      client.sendMessage(message); // may take long, and event loops need the lock
      synchronized (ForwardedCall.this) {
        if (hasOneResponse() || client.isReady()) {
          nodeCall.request(1);
        } else {
          clientIsFull = true;
        }
      }
    }

    @Override
    public void onReady() {
      synchronized (ForwardedCall.this) {
        if (nodeIsFull && !ended) {
          nodeIsFull = false;
          client.request(1);
        }
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      boolean retry;
      boolean closes;
      boolean mayHaveWritten;
      boolean unanswered;
      synchronized (ForwardedCall.this) {
        // frequent, and looks like a lost or failed connection; probes find nodes that are silent
        boolean endedByClient = ended || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        boolean notSent = nodeCall.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) == null;
        boolean unreachable = notSent && !status.isOk() && !endedByClient;
        boolean notExecuted = unreachable || trailers.containsKey(ForwardHeaders.NOT_HERE);
        if (notExecuted || hasNoMember(status) || (!endedByClient && isConnectionLost(status))) {
          locator.forget(group, address);
        }
        if (unreachable) {
          channels.drop(address);
        }
        retry = notExecuted && !endedByClient && replayMessages != null && attempts < MAX_ATTEMPTS;
        closes = !retry && !ended;
        mayHaveWritten = !notExecuted && isConnectionLost(status) && mayWrite();
        unanswered = endedByClient && !notSent && hasOneResponse();
        if (retry) {
          node = null;
        } else {
          ended = true;
        }
      }
      if (is(status, GrpcStatus.NO_LEADER) || is(status, GrpcStatus.ACCESS_UNKNOWN)) {
        locator.avoid(group, address);
      } else if (unanswered) {
        locator.checkLeader(group, address);
      }
      if (retry) {
        locateNode();
      } else if (closes) {
        Status told = mayHaveWritten ? GrpcStatus.TIMED_OUT : forClient(status);
        client.close(told, new Metadata()); // may encode the response, as above
      }
    }
  }

  /** Recognizes nodes of release 0.1.0, which do not send {@link ForwardHeaders#NOT_HERE}. */
  private static boolean hasNoMember(Status status) {
    String text = status.getDescription();
    return status.getCode() == Status.Code.NOT_FOUND
        ? text == null || !text.startsWith("etcdserver: ")
        : is(status, GrpcStatus.STOPPED);
  }

  static boolean is(Status received, Status known) {
    return received.getCode() == known.getCode()
        && known.getDescription().equals(received.getDescription());
  }

  /**
   * Whether the connection to the node was lost. The texts of etcd's services, unlike gRPC's, have
   * a prefix.
   */
  private static boolean isConnectionLost(Status status) {
    String text = status.getDescription();
    return status.getCode() == Status.Code.CANCELLED
        || status.getCause() instanceof IOException // UNKNOWN if it was being written
        || (status.getCode() == Status.Code.UNAVAILABLE
            && (text == null || !text.startsWith("etcdserver: ")));
  }

  static Status forClient(Status status) {
    if (isConnectionLost(status)) {
      return GrpcStatus.STOPPED;
    }
    String text = status.getDescription();
    return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
            && text != null
            && text.startsWith("gRPC message exceeds maximum size")
        ? RESPONSE_TOO_LARGE
        : Status.fromCode(status.getCode()).withDescription(text);
  }
}
