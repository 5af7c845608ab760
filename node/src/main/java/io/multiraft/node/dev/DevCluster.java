package io.multiraft.node.dev;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The nodes of a cluster on this machine, on consecutive ports.
 *
 * @param nodes number of nodes
 * @param port port of the first node
 */
record DevCluster(int nodes, int port) {
  static final String HOST = "127.0.0.1";
  static final int DEFAULT_PORT = 2379;

  /**
   * @throws IllegalArgumentException naming the invalid option
   */
  DevCluster {
    if (nodes < 1 || nodes >= GroupPorts.STEP) {
      throw new IllegalArgumentException("--nodes must be 1 to " + (GroupPorts.STEP - 1));
    }
    if (port < 1 || port + nodes > 0xffff) {
      throw new IllegalArgumentException("--port must be a port with room for the others above it");
    }
  }

  static boolean isInUse(int port) throws IOException {
    try {
      new ServerSocket(port, 1, InetAddress.getByName(HOST)).close();
      return false;
    } catch (BindException e) {
      return true;
    }
  }

  /** Returns the port of a node; numbers start at 1. */
  int port(int node) {
    return port + node - 1;
  }

  String address(int node) {
    return HOST + ":" + port(node);
  }

  /** Returns the group's endpoint on each node; empty if it has no ports of its own. */
  List<String> endpoints(int groupId) {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(node -> GroupPorts.portOf(port(node), groupId))
        .filter(port -> port.isPresent())
        .map(port -> HOST + ":" + port.getAsInt())
        .toList();
  }
}
