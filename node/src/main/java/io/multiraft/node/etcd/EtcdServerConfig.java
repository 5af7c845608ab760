package io.multiraft.node.etcd;

import io.multiraft.node.port.tls.Identity;
import java.util.Objects;
import java.util.Optional;

/**
 * Configuration of {@link EtcdServer}.
 *
 * @param clusterNamespace the namespace of groups that are named without one
 * @param timeouts of calls, leases and watches
 * @param workerThreads threads that execute calls; as many more execute long reads
 * @param defaultGroup serves requests that name no group; if empty, they fail
 * @param clientCertAuth whether a certificate without a role opens the groups that have users, as
 *     the user in its common name
 */
public record EtcdServerConfig(
    String clusterNamespace,
    EtcdTimeouts timeouts,
    int workerThreads,
    Optional<DefaultGroup> defaultGroup,
    boolean clientCertAuth) {
  public EtcdServerConfig {
    Objects.requireNonNull(clusterNamespace, "clusterNamespace");
    Objects.requireNonNull(timeouts, "timeouts");
    Objects.requireNonNull(defaultGroup, "defaultGroup");
    if (workerThreads <= 0) {
      throw new IllegalArgumentException("at least one worker thread is needed");
    }
  }

  /** Without a default group, and with a worker thread for each processor. */
  public EtcdServerConfig(String clusterNamespace, EtcdTimeouts timeouts) {
    this(
        clusterNamespace,
        timeouts,
        Math.max(2, Runtime.getRuntime().availableProcessors()),
        Optional.empty(),
        false);
  }

  /** Returns a copy with this interval of progress notifications. */
  public EtcdServerConfig withProgressMillis(long millis) {
    EtcdTimeouts changed =
        new EtcdTimeouts(timeouts.requestMillis(), timeouts.electionMillis(), millis);
    return new EtcdServerConfig(
        clusterNamespace, changed, workerThreads, defaultGroup, clientCertAuth);
  }

  /** Returns a copy with a group for requests that name none. */
  public EtcdServerConfig withDefaultGroup(DefaultGroup group) {
    return new EtcdServerConfig(
        clusterNamespace, timeouts, workerThreads, Optional.of(group), clientCertAuth);
  }

  /** Returns a copy that accepts certificates without a role, or does not. */
  public EtcdServerConfig withClientCertAuth(boolean accepted) {
    return new EtcdServerConfig(clusterNamespace, timeouts, workerThreads, defaultGroup, accepted);
  }

  /** Returns why the calls of a client are refused; empty if they are accepted. */
  public Optional<String> whyNoClient(Identity identity) {
    boolean isUser =
        clientCertAuth && identity instanceof Identity.Stranger stranger && stranger.certified();
    return isUser ? Optional.empty() : identity.whyNoClient();
  }
}
