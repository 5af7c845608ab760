package io.multiraft.node;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Network namespaces for node processes. They are connected by a bridge, with a separate link to
 * the test, so that the test can reach a node that is partitioned from its peers. All names contain
 * the id of this process; closing deletes everything.
 */
final class TestNetwork implements AutoCloseable {
  private static final int PORT = 2379;
  private static final String NOBODY = "02:00:00:00:00:ff";

  private final String prefix = "mr" + ProcessHandle.current().pid() % 100_000;
  // 198.18.0.0/15 is for tests of networks and routed nowhere (RFC 2544)
  private final String subnet = "198.18." + ProcessHandle.current().pid() % 256 + ".";
  private final int nodes;
  private final boolean canLose;

  private TestNetwork(int nodes) throws Exception {
    this.nodes = nodes;
    try {
      build();
      canLose = canLose();
    } catch (Exception e) {
      close();
      throw e;
    }
  }

  /** Creates the network; throws if this process lacks the permission. */
  static TestNetwork create(int nodes) throws Exception {
    return new TestNetwork(nodes);
  }

  private String hub() {
    return prefix + "hub";
  }

  /** The only device outside the namespaces. */
  private String link() {
    return prefix + "c";
  }

  private String namespace(int node) {
    return prefix + "n" + node;
  }

  String address(int node) {
    return subnet + (node + 1);
  }

  /** Returns a namespace for each node. */
  List<RealCluster.Seat> seats() {
    List<RealCluster.Seat> seats = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      seats.add(new RealCluster.Seat(address(node), PORT, prefixOf(node)));
    }
    return seats;
  }

  private void build() throws Exception {
    run("ip", "netns", "add", hub());
    run("ip", "-n", hub(), "link", "add", "bridge", "type", "bridge");
    run("ip", "-n", hub(), "link", "set", "bridge", "up");
    for (int node = 0; node < nodes; node++) {
      String name = namespace(node);
      run("ip", "netns", "add", name);
      run("ip", "-n", name, "link", "set", "lo", "up");
      run(
          "ip",
          "-n",
          name,
          "link",
          "add",
          "eth0",
          "type",
          "veth",
          "peer",
          "name",
          "port" + node,
          "netns",
          hub());
      run("ip", "-n", name, "address", "add", address(node) + "/24", "dev", "eth0");
      run("ip", "-n", name, "link", "set", "eth0", "up");
      plug("port" + node);
    }
    connectTest();
  }

  /**
   * Uses routes instead of an address. Chromium fails its requests with ERR_NETWORK_CHANGED when an
   * address of the machine comes or goes, and the console's tests run at the same time.
   */
  private void connectTest() throws Exception {
    String self = subnet + "254";
    run("ip", "link", "add", link(), "type", "veth", "peer", "name", "client", "netns", hub());
    tryToRun("ip", "link", "set", link(), "addrgenmode", "none"); // fails without IPv6
    run("ip", "link", "set", link(), "up");
    run("ip", "route", "add", "local", self, "dev", link());
    run("ip", "route", "add", subnet + "0/24", "dev", link(), "src", self);
    plug("client");
  }

  /** Returns the addresses that this network has given the machine, as {@code ip} lists them. */
  String addressesOfMachine() throws Exception {
    return run("ip", "-oneline", "address", "show", "dev", link());
  }

  private void plug(String device) throws Exception {
    run("ip", "-n", hub(), "link", "set", device, "master", "bridge");
    run("ip", "-n", hub(), "link", "set", device, "up");
  }

  private boolean canLose() throws Exception {
    try {
      lose(0);
      return true;
    } catch (IllegalStateException e) {
      System.err.println("SKIPPED: no loss of packets, " + e.getMessage());
      return false;
    } finally {
      heal();
    }
  }

  /** Whether {@link #lose} is supported on this machine. */
  boolean mayLose() {
    return canLose;
  }

  /** Returns the command prefix that enters a node's namespace. */
  List<String> prefixOf(int node) {
    return List.of("ip", "netns", "exec", namespace(node));
  }

  /** Silently drops all packets from one node to another. */
  void cut(int from, int to) throws Exception {
    run(
        "ip",
        "-n",
        namespace(from),
        "neighbour",
        "replace",
        address(to),
        "lladdr",
        NOBODY,
        "dev",
        "eth0",
        "nud",
        "permanent");
  }

  /** Drops 30 % of the packets to a node. */
  void lose(int node) throws Exception {
    nft(node, "add", "table", "inet", "loss");
    nft(node, "add chain inet loss in { type filter hook input priority 0; }");
    nft(node, "add rule inet loss in iifname eth0 numgen random mod 10 < 3 drop");
  }

  private void nft(int node, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(prefixOf(node));
    command.add("nft");
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  /** Removes all faults. */
  void heal() throws Exception {
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        if (from != to) {
          tryToRun("ip", "-n", namespace(from), "neighbour", "del", address(to), "dev", "eth0");
        }
      }
      tryToRun("ip", "netns", "exec", namespace(from), "nft", "delete", "table", "inet", "loss");
    }
  }

  private static String run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(String.join(" ", command) + ": " + text.strip());
    }
    return text;
  }

  private static void tryToRun(String... command) throws Exception {
    try {
      run(command);
    } catch (IllegalStateException e) {
      // there was nothing to change
    }
  }

  @Override
  public void close() {
    try {
      takeAway();
    } catch (Exception e) {
      throw new IllegalStateException("namespaces " + prefix + "* are left behind", e);
    }
  }

  private void takeAway() throws Exception {
    tryToRun("ip", "link", "del", link());
    List<String> names = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      names.add(namespace(node));
    }
    names.add(hub());
    for (String name : names) {
      tryToRun("ip", "netns", "del", name);
    }
  }
}
