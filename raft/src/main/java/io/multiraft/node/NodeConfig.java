package io.multiraft.node;

import io.multiraft.node.log.NodeLogConfig;
import io.multiraft.node.port.HostPort;
import io.multiraft.node.port.PortLimits;
import io.multiraft.node.port.TrustedProxies;
import io.multiraft.node.port.tls.TlsConfig;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Configuration of a node.
 *
 * @param dataDirectory the data directory, used by this node only
 * @param nodeId the node's id, from 1; fixed at the first start
 * @param name display name; in Kubernetes the pod's name
 * @param listen address to listen on
 * @param advertise {@code host:port} at which peers and clients reach this node
 * @param tokenFile file with the admin API's token; if empty, all calls under {@code /v1} are
 *     refused
 * @param clusterNamespace namespace of groups that clients name without one
 * @param trustedProxies networks whose PROXY headers are accepted
 * @param plaintextPeers whether frames of groups other than 0 are accepted without TLS
 * @param tls TLS settings; if empty, TLS is disabled
 * @param electionTimeoutMillis lower bound of the randomized election timeout
 * @param longestElectionTimeoutMillis its upper bound
 * @param heartbeatMillis interval of a leader's heartbeats
 * @param shutdownTimeoutMillis how long a shutdown may take
 * @param requestTimeoutMillis timeout of writes and reads
 * @param loopThreads event loops, shared by connections and groups
 * @param applyThreads threads that apply committed entries; as many queries of a group run at a
 *     time
 * @param snapshots when snapshots are taken, and how many are transferred at a time
 * @param limits limits of the port
 * @param localReadsOpen whether GET requests under {@code /v1} from this machine need no token
 * @param leaseReads whether leaders answer reads under a lease, without asking a quorum. Safe only
 *     if all clocks run within 5 % of real time, even when machines are suspended or migrated. Must
 *     be the same on all nodes
 * @param maxLogBytes size of the node's log beyond which groups compact even what slow followers
 *     need. The log never gets more than a quarter of its disk
 */
public record NodeConfig(
    Path dataDirectory,
    int nodeId,
    String name,
    InetSocketAddress listen,
    String advertise,
    Optional<Path> tokenFile,
    String clusterNamespace,
    TrustedProxies trustedProxies,
    boolean plaintextPeers,
    Optional<TlsConfig> tls,
    int electionTimeoutMillis,
    int longestElectionTimeoutMillis,
    int heartbeatMillis,
    int shutdownTimeoutMillis,
    int requestTimeoutMillis,
    int loopThreads,
    int applyThreads,
    SnapshotConfig snapshots,
    PortLimits limits,
    boolean localReadsOpen,
    boolean leaseReads,
    long maxLogBytes) {
  /** 1 GiB. */
  public static final long DEFAULT_MAX_LOG_BYTES = NodeLogConfig.DEFAULT_MAX_LOG_BYTES;

  /** A segment: the log cannot delete less. */
  private static final long MIN_MAX_LOG_BYTES = NodeLogConfig.DEFAULT_SEGMENT_BYTES;

  /**
   * Checks the values, without accessing disk or network.
   *
   * @throws IllegalArgumentException naming the option that is wrong
   */
  public NodeConfig {
    Objects.requireNonNull(dataDirectory, "dataDirectory");
    Objects.requireNonNull(listen, "listen");
    Objects.requireNonNull(snapshots, "snapshots");
    Objects.requireNonNull(tokenFile, "tokenFile");
    Objects.requireNonNull(tls, "tls");
    check(nodeId >= 1, "node id must be 1 or more");
    advertise = HostPort.parseWithHost(advertise).toString();
    check(heartbeatMillis >= 10, "heartbeat must be at least 10 ms");
    checkElectionTimeout(electionTimeoutMillis, 2, heartbeatMillis);
    check(
        longestElectionTimeoutMillis > electionTimeoutMillis,
        "the longest election timeout must be longer than the shortest one");
    check(shutdownTimeoutMillis >= 0, "shutdown timeout must not be negative");
    check(requestTimeoutMillis > 0, "request timeout must be positive");
    check(loopThreads >= 1, "at least one event loop is needed");
    check(applyThreads >= 1, "at least one apply thread is needed");
    check(
        maxLogBytes >= MIN_MAX_LOG_BYTES,
        "the log's bound must be at least %d bytes (64 MiB), is %d"
            .formatted(MIN_MAX_LOG_BYTES, maxLogBytes));
  }

  /** With {@link #DEFAULT_MAX_LOG_BYTES}. */
  public NodeConfig(
      Path dataDirectory,
      int nodeId,
      String name,
      InetSocketAddress listen,
      String advertise,
      Optional<Path> tokenFile,
      String clusterNamespace,
      TrustedProxies trustedProxies,
      boolean plaintextPeers,
      Optional<TlsConfig> tls,
      int electionTimeoutMillis,
      int longestElectionTimeoutMillis,
      int heartbeatMillis,
      int shutdownTimeoutMillis,
      int requestTimeoutMillis,
      int loopThreads,
      int applyThreads,
      SnapshotConfig snapshots,
      PortLimits limits,
      boolean localReadsOpen,
      boolean leaseReads) {
    this(
        dataDirectory,
        nodeId,
        name,
        listen,
        advertise,
        tokenFile,
        clusterNamespace,
        trustedProxies,
        plaintextPeers,
        tls,
        electionTimeoutMillis,
        longestElectionTimeoutMillis,
        heartbeatMillis,
        shutdownTimeoutMillis,
        requestTimeoutMillis,
        loopThreads,
        applyThreads,
        snapshots,
        limits,
        localReadsOpen,
        leaseReads,
        DEFAULT_MAX_LOG_BYTES);
  }

  /**
   * Sets the upper bound of election timeouts to twice the lower one, which must be at least five
   * heartbeats, and disables lease reads and local reads without a token.
   */
  public NodeConfig(
      Path dataDirectory,
      int nodeId,
      String name,
      InetSocketAddress listen,
      String advertise,
      Optional<Path> tokenFile,
      String clusterNamespace,
      TrustedProxies trustedProxies,
      boolean plaintextPeers,
      Optional<TlsConfig> tls,
      int electionTimeoutMillis,
      int heartbeatMillis,
      int shutdownTimeoutMillis,
      int requestTimeoutMillis,
      int loopThreads,
      int applyThreads,
      SnapshotConfig snapshots,
      PortLimits limits) {
    this(
        dataDirectory,
        nodeId,
        name,
        listen,
        advertise,
        tokenFile,
        clusterNamespace,
        trustedProxies,
        plaintextPeers,
        tls,
        electionTimeoutMillis,
        2 * electionTimeoutMillis,
        heartbeatMillis,
        shutdownTimeoutMillis,
        requestTimeoutMillis,
        loopThreads,
        applyThreads,
        snapshots,
        limits,
        false,
        false);
    checkElectionTimeout(electionTimeoutMillis, 5, heartbeatMillis);
  }

  /** Returns a copy with this value of {@link #leaseReads}. */
  public NodeConfig withLeaseReads(boolean on) {
    return new Builder(this).leaseReads(on).build();
  }

  /**
   * Returns a builder with the defaults of {@code multiraft-node}.
   *
   * @param dataDirectory the data directory, used by this node only
   * @param nodeId the node's id, from 1; fixed at the first start
   * @param listen address to listen on; peers connect to it unless {@link Builder#advertise} is set
   */
  public static Builder builder(Path dataDirectory, int nodeId, InetSocketAddress listen) {
    return new Builder(dataDirectory, nodeId, listen);
  }

  private static void checkElectionTimeout(int millis, int heartbeats, int heartbeatMillis) {
    check(
        millis >= heartbeats * heartbeatMillis,
        "election timeout must be at least %d heartbeats (%d ms), is %d"
            .formatted(heartbeats, heartbeats * heartbeatMillis, millis));
  }

  private static void check(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Builds a {@link NodeConfig}. */
  public static final class Builder {
    private static final int MAX_DEFAULT_THREADS = 8;

    /** So that a few lost heartbeats do not look like a lost leader. */
    private static final int MIN_HEARTBEATS = 5;

    private final Path dataDirectory;
    private final int nodeId;
    private InetSocketAddress listen;
    private String name;
    private String advertise;
    private Optional<Path> tokenFile = Optional.empty();
    private String clusterNamespace = "default";
    private TrustedProxies trustedProxies = TrustedProxies.NONE;
    private boolean plaintextPeers;
    private Optional<TlsConfig> tls = Optional.empty();
    private int electionTimeoutMillis = 1_000;
    private int longestElectionTimeoutMillis = 2_000;
    private int minElectionTimeoutHeartbeats = MIN_HEARTBEATS;
    private int heartbeatMillis = 100;
    private int shutdownTimeoutMillis = 20_000;
    private int requestTimeoutMillis = 7_000;
    private int loopThreads = defaultLoopThreads(Runtime.getRuntime().availableProcessors());
    private int applyThreads =
        Math.max(2, Math.min(MAX_DEFAULT_THREADS, Runtime.getRuntime().availableProcessors()));
    private SnapshotConfig snapshots = SnapshotConfig.DEFAULT;
    private PortLimits limits = PortLimits.DEFAULT;
    private boolean localReadsOpen;
    private boolean leaseReads;
    private long maxLogBytes = DEFAULT_MAX_LOG_BYTES;

    /**
     * Leaves a processor to the log's thread and the workers. With two processors, no request then
     * changes from one loop to another, which costs more than a second loop gains.
     */
    static int defaultLoopThreads(int processors) {
      return Math.max(1, Math.min(MAX_DEFAULT_THREADS, processors - 1));
    }

    private Builder(Path dataDirectory, int nodeId, InetSocketAddress listen) {
      this.dataDirectory = dataDirectory;
      this.nodeId = nodeId;
      this.listen = listen;
      this.name = "node-" + nodeId;
      this.advertise = listen.getHostString() + ":" + listen.getPort();
    }

    private Builder(NodeConfig config) {
      dataDirectory = config.dataDirectory;
      nodeId = config.nodeId;
      listen = config.listen;
      name = config.name;
      advertise = config.advertise;
      tokenFile = config.tokenFile;
      clusterNamespace = config.clusterNamespace;
      trustedProxies = config.trustedProxies;
      plaintextPeers = config.plaintextPeers;
      tls = config.tls;
      electionTimeoutMillis = config.electionTimeoutMillis;
      longestElectionTimeoutMillis = config.longestElectionTimeoutMillis;
      minElectionTimeoutHeartbeats = 0; // already checked
      heartbeatMillis = config.heartbeatMillis;
      shutdownTimeoutMillis = config.shutdownTimeoutMillis;
      requestTimeoutMillis = config.requestTimeoutMillis;
      loopThreads = config.loopThreads;
      applyThreads = config.applyThreads;
      snapshots = config.snapshots;
      limits = config.limits;
      localReadsOpen = config.localReadsOpen;
      leaseReads = config.leaseReads;
      maxLogBytes = config.maxLogBytes;
    }

    /** Sets the address to listen on. It does not change {@link #advertise}. */
    public Builder listen(InetSocketAddress address) {
      listen = address;
      return this;
    }

    /** Sets the display name; default {@code node-<id>}. */
    public Builder name(String displayName) {
      name = displayName;
      return this;
    }

    /**
     * Sets the {@code host:port} at which peers and clients reach this node; default {@code
     * listen}.
     */
    public Builder advertise(String hostAndPort) {
      advertise = hostAndPort;
      return this;
    }

    /** Sets the file with the admin API's token. */
    public Builder tokenFile(Path file) {
      tokenFile = Optional.of(file);
      return this;
    }

    /** Sets the namespace of groups that clients name without one; default {@code default}. */
    public Builder clusterNamespace(String namespace) {
      clusterNamespace = namespace;
      return this;
    }

    /** Sets the networks whose PROXY protocol headers are accepted; default none. */
    public Builder trustedProxies(TrustedProxies networks) {
      trustedProxies = networks;
      return this;
    }

    /**
     * Accepts frames of all groups without TLS, from everybody who can reach the port. Use it only
     * on trusted networks. Groups other than 0 need either this or {@link #tls}.
     */
    public Builder plaintextPeers() {
      plaintextPeers = true;
      return this;
    }

    /** Enables TLS. */
    public Builder tls(TlsConfig config) {
      tls = Optional.of(config);
      return this;
    }

    /**
     * Sets how long a member waits for a leader before it starts an election: between one and two
     * times the timeout.
     *
     * @param heartbeat interval of a leader's heartbeats, at most a fifth of the timeout
     */
    public Builder electionTimeoutMillis(int timeout, int heartbeat) {
      electionTimeoutMillis(timeout, 2 * timeout, heartbeat);
      minElectionTimeoutHeartbeats = MIN_HEARTBEATS;
      return this;
    }

    /**
     * Sets how long a member waits for a leader before it starts an election.
     *
     * @param shortest the lower bound, at least two heartbeats
     * @param longest the upper bound
     * @param heartbeat interval of a leader's heartbeats
     */
    public Builder electionTimeoutMillis(int shortest, int longest, int heartbeat) {
      electionTimeoutMillis = shortest;
      longestElectionTimeoutMillis = longest;
      heartbeatMillis = heartbeat;
      minElectionTimeoutHeartbeats = 0; // the configuration checks for two
      return this;
    }

    /** Sets how long a shutdown may take; default 20 s. */
    public Builder shutdownTimeoutMillis(int timeout) {
      shutdownTimeoutMillis = timeout;
      return this;
    }

    /** Sets the timeout of writes and reads; default 7 s. */
    public Builder requestTimeoutMillis(int timeout) {
      requestTimeoutMillis = timeout;
      return this;
    }

    /**
     * Sets the numbers of threads.
     *
     * @param loops event loops, shared by connections and groups; by default one less than the
     *     processors, from 1 to 8
     * @param apply threads that apply committed entries; as many queries of a group run at a time
     */
    public Builder threads(int loops, int apply) {
      loopThreads = loops;
      applyThreads = apply;
      return this;
    }

    /** Sets when snapshots are taken, and how many are transferred at a time. */
    public Builder snapshots(SnapshotConfig config) {
      snapshots = config;
      return this;
    }

    /** Sets the limits of the port. */
    public Builder limits(PortLimits portLimits) {
      limits = portLimits;
      return this;
    }

    /** Sets {@link NodeConfig#localReadsOpen}; default false. */
    public Builder localReadsOpen(boolean open) {
      localReadsOpen = open;
      return this;
    }

    /** Sets {@link NodeConfig#leaseReads}; default false. */
    public Builder leaseReads(boolean on) {
      leaseReads = on;
      return this;
    }

    /** Sets {@link NodeConfig#maxLogBytes}, at least 64 MiB; default 1 GiB. */
    public Builder maxLogBytes(long bytes) {
      maxLogBytes = bytes;
      return this;
    }

    /**
     * Builds the configuration.
     *
     * @throws IllegalArgumentException naming the invalid option
     */
    public NodeConfig build() {
      checkElectionTimeout(electionTimeoutMillis, minElectionTimeoutHeartbeats, heartbeatMillis);
      return new NodeConfig(
          dataDirectory,
          nodeId,
          name,
          listen,
          advertise,
          tokenFile,
          clusterNamespace,
          trustedProxies,
          plaintextPeers,
          tls,
          electionTimeoutMillis,
          longestElectionTimeoutMillis,
          heartbeatMillis,
          shutdownTimeoutMillis,
          requestTimeoutMillis,
          loopThreads,
          applyThreads,
          snapshots,
          limits,
          localReadsOpen,
          leaseReads,
          maxLogBytes);
    }
  }
}
