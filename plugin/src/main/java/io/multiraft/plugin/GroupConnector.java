package io.multiraft.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.multiraft.plugin.Resources.Cluster;
import io.multiraft.plugin.Resources.Group;
import io.multiraft.plugin.Resources.Member;
import io.multiraft.plugin.Resources.Pod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects to a group through a node that has one of its members, and through another node if that
 * one fails. The node recognizes the group by its client certificate or, without TLS, by a PROXY
 * header. Thread-safe.
 */
final class GroupConnector implements LocalPort.Upstream, AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private final Kubectl kubectl;
  private final Group group;
  private final Optional<NodeTls> tls;
  private Tunnel tunnel;
  private Pod pod;

  /** The tunnel before, which may only have been busy: its connections go on. */
  private Tunnel retired;

  /** Each failure moves on to the next node, since a frozen one counts as ready for a while. */
  private int failedTunnels;

  /**
   * Reads the group's client certificate, if it has one.
   *
   * @throws CommandFailure if it cannot be read
   */
  GroupConnector(Kubectl kubectl, Cluster cluster, Group group) {
    this.kubectl = kubectl;
    this.group = group;
    this.tls = clientSecret(kubectl, cluster, group).map(NodeTls::of);
  }

  /** Returns the Secret with the client's certificate; empty for a cluster without TLS. */
  static Optional<JsonNode> clientSecret(Kubectl kubectl, Cluster cluster, Group group) {
    if (!cluster.tlsMode().equals("Disabled")) {
      return Optional.of(Credentials.secret(kubectl, group.namespace(), group.clientSecret()));
    }
    if (cluster.nodes() > 0) {
      return Optional.empty();
    }
    // Only the group's status is known, which does not show certificates that users issue.
    try {
      return Optional.of(Credentials.secret(kubectl, group.namespace(), group.clientSecret()))
          .filter(secret -> secret.path("data").has("tls.crt"));
    } catch (CommandFailure e) {
      return Optional.empty();
    }
  }

  /**
   * Opens a tunnel to a node of the group unless there is one.
   *
   * @return the node
   * @throws CommandFailure if no node is ready
   */
  synchronized Pod open() {
    if (tunnel == null || !tunnel.isOpen()) {
      close();
      Resources now = Resources.read(kubectl, List.of("--namespace=" + group.namespace()));
      Group found = Selection.group(now, group.name());
      List<String> members = found.members().stream().map(Member::node).toList();
      List<Pod> ready =
          now.withClusterOf(found, kubectl).pods().stream()
              .filter(one -> one.ready() && members.contains(one.name()))
              .toList();
      if (ready.isEmpty()) {
        throw new CommandFailure(
            "No node with a member of %s is ready; members are on %s"
                .formatted(group.name(), String.join(", ", members)));
      }
      pod = ready.get(Math.floorMod(failedTunnels, ready.size()));
      tunnel = Tunnel.open(kubectl, pod);
    }
    return pod;
  }

  @Override
  public Socket connect(Socket client) throws IOException {
    Pod node;
    Tunnel used;
    synchronized (this) {
      node = open();
      used = tunnel;
    }
    Socket upstream = new Socket();
    try {
      upstream.setTcpNoDelay(true);
      upstream.connect(used.address(), CONNECT_TIMEOUT_MILLIS);
      if (tls.isPresent()) {
        upstream.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
        Socket secured = tls.get().wrap(upstream, node.host(), "h2");
        secured.setSoTimeout(0); // a watch may be silent for long
        return secured;
      }
      upstream
          .getOutputStream()
          .write(
              ProxyHeader.of(
                  group.name() + "." + group.namespace(),
                  (InetSocketAddress) client.getRemoteSocketAddress(),
                  (InetSocketAddress) client.getLocalSocketAddress()));
      return upstream;
    } catch (IOException e) {
      forget(used);
      upstream.close();
      throw e;
    }
  }

  private synchronized void forget(Tunnel failed) {
    if (failed.equals(tunnel)) { // else another connection has noticed it first
      if (retired != null) {
        retired.close();
      }
      retired = failed;
      tunnel = null;
      failedTunnels++;
    }
  }

  @Override
  public synchronized void close() {
    Stream.of(tunnel, retired).filter(Objects::nonNull).forEach(Tunnel::close);
  }
}
