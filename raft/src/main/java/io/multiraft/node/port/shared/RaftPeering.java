package io.multiraft.node.port.shared;

import io.multiraft.node.port.PeerMeta;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.shared.tls.NodeTls;
import io.multiraft.node.port.tls.Identity;
import io.multiraft.node.wire.FrameLimits;
import io.multiraft.node.wire.Hello;
import io.multiraft.node.wire.MessageType;
import io.multiraft.node.wire.RequestFrame;
import io.multiraft.node.wire.ResponseFrame;
import io.netty.channel.ChannelPipeline;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings shared by all Raft connections of a node, incoming and outgoing.
 *
 * @param dispatcher routes incoming requests
 * @param ownHello the hello of this node
 * @param admission checks the hellos of other nodes
 * @param plaintextPeers whether frames of groups other than 0 are accepted without TLS
 * @param tls for connections between nodes; empty for plain text
 * @param limits bounds
 * @param incomplete limits partially received frames
 * @param metrics counters
 * @param clients what clients may request
 * @param meta metadata in frames to and from NuRaft servers
 */
public record RaftPeering(
    RaftGroupDispatcher dispatcher,
    Hello ownHello,
    PeerAdmission admission,
    boolean plaintextPeers,
    Optional<NodeTls> tls,
    PortLimits limits,
    IncompleteMessages incomplete,
    PortMetrics metrics,
    ClientRules clients,
    PeerMeta meta) {
  private static final Logger LOG = LoggerFactory.getLogger(RaftPeering.class);

  long maxOutgoingBodyBytes() {
    return limits.maxFrameBytes();
  }

  FrameLimits frameLimits() {
    return new FrameLimits(limits.maxFrameBytes(), FrameLimits.DEFAULT.maxEntries());
  }

  /** Returns the request with the application's metadata. */
  RequestFrame forNuRaftServer(RequestFrame request) {
    byte[] blob = metaOf(true);
    return blob.length == 0 ? request : request.withMeta(blob);
  }

  /**
   * Returns the response with the application's metadata and a limit for the next batch. Without
   * it, a NuRaft leader sends a fixed number of entries whatever their size. It exceeds the limit
   * by up to one entry, so ask for half of the maximum frame size.
   */
  ResponseFrame forNuRaftServer(ResponseFrame response) {
    boolean answersAppend =
        response.type() == MessageType.APPEND_ENTRIES_RESPONSE && response.resultCode() == null;
    ResponseFrame hinted =
        answersAppend && response.nextBatchBytesHint() == 0
            ? response.withNextBatchBytesHint(limits.maxFrameBytes() / 2)
            : response;
    byte[] blob = metaOf(false);
    return blob.length == 0 ? hinted : hinted.withMeta(blob);
  }

  /** If the application fails, send the frame anyway: the NuRaft server accepts or refuses it. */
  private byte[] metaOf(boolean isRequest) {
    try {
      return Objects.requireNonNull(meta.write(isRequest), "meta");
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Throwable t) {
      LOG.error("Application failed to write metadata; sending the frame without it", t);
      return new byte[0];
    }
  }

  /** Whether the application accepts the metadata of a NuRaft server's frame; may be null. */
  boolean acceptsMeta(boolean isRequest, byte[] blob) {
    return meta.read(isRequest, blob == null ? new byte[0] : blob);
  }

  /** Builds the pipeline of an incoming Raft connection, or refuses it. */
  public void install(ChannelPipeline pipeline) {
    Identity identity = ConnectionAttributes.identity(pipeline.channel());
    if (mayBePeer(identity) || mayBeClient(identity)) {
      IncomingRaftConnection.install(pipeline, this, identity);
    } else {
      metrics.refused("raft-without-certificate", pipeline.channel(), identity.toString());
      pipeline.addLast(DiscardHandler.INSTANCE);
      pipeline.channel().close();
    }
  }

  /** With TLS, only nodes are peers, unless plain text was allowed explicitly. */
  boolean mayBePeer(Identity identity) {
    return identity instanceof Identity.Node
        || (identity instanceof Identity.PlainText plain && (plain.chosen() || plaintextPeers));
  }

  /** Without TLS, clients cannot be told from nodes, so they are allowed only where nodes are. */
  boolean mayBeClient(Identity identity) {
    return identity instanceof Identity.PlainText
        ? plaintextPeers
        : identity instanceof Identity.Node || identity.whyNoClient().isEmpty();
  }

  /** Whether the program exchanges metadata with NuRaft servers. */
  boolean hasMeta() {
    return !PeerMeta.NONE.equals(meta);
  }
}
