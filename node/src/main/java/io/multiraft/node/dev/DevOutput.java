package io.multiraft.node.dev;

import java.net.URI;
import java.util.List;

/** The messages of {@code multiraft-node dev}, with commands to try. */
record DevOutput(DevDirectory directory, DevCluster cluster) {
  static final String EXAMPLE_GROUP = "team-a";

  /** Printed first. */
  String starting() {
    return "Starting %d node%s; data and logs are in %s%n"
        .formatted(cluster.nodes(), cluster.nodes() == 1 ? "" : "s", directory.root());
  }

  /**
   * Printed once the cluster is ready.
   *
   * @param exampleId current or future id of {@link #EXAMPLE_GROUP}
   * @param console address of the page
   */
  String ready(int exampleId, URI console) {
    String data =
        directory.root().toString().equals(DevCommand.DEFAULT_DIRECTORY)
            ? ""
            : " --data " + directory.root();
    return """
        Ready at %s:

          %s put greeting hello

        Another group, its address, its members:

          %s dev add %s%s
          %s put greeting hello
          %s member list

        Nodes, groups and keys in your browser:

          %s

        Press Ctrl-C to stop it; the next start continues with its data.
        """
        .formatted(
            String.join(", ", cluster.endpoints(1)),
            etcdctl(1),
            command(),
            EXAMPLE_GROUP,
            data,
            etcdctl(exampleId),
            etcdctl(exampleId),
            console);
  }

  /** Returns the etcdctl command for a group, without an endpoint if it is etcdctl's default. */
  String etcdctl(int groupId) {
    List<String> endpoints = cluster.endpoints(groupId);
    if (endpoints.isEmpty()) {
      return etcdctlByName("<group>");
    }
    String first = endpoints.get(0);
    return first.equals(DevCluster.HOST + ":" + DevCluster.DEFAULT_PORT)
        ? "etcdctl"
        : "etcdctl --endpoints=" + first;
  }

  /** For a group without a port of its own. */
  String etcdctlByName(String group) {
    return "etcdctl --endpoints=http://" + group + ".localhost:" + cluster.port();
  }

  /** The command as typed by the user. */
  private static String command() {
    return System.getProperty("multiraft.command", "multiraft-node");
  }
}
