package io.multiraft.node.port.tls;

import java.time.Instant;
import java.util.Optional;

/**
 * The identity of the remote end of a connection, which limits what the connection may do. Probes
 * are open to everyone.
 */
public sealed interface Identity {
  /** Whether it may use the admin API, with the cluster's token or a role. */
  default boolean mayManage() {
    return false;
  }

  /** Whether it is an administrator even without the token. */
  default boolean isAdmin() {
    return false;
  }

  /**
   * Returns why its requests to groups are refused, as a message for the user; empty if they are
   * accepted.
   */
  default Optional<String> whyNoClient() {
    return Optional.empty();
  }

  /** Returns the only group that it may use as {@code <group>.<namespace>}; empty for any. */
  default Optional<String> onlyGroup() {
    return Optional.empty();
  }

  /**
   * Another node of the cluster.
   *
   * @param nodeId {@link #ANY} for a certificate that all nodes share
   */
  record Node(int nodeId) implements Identity {
    /** Instead of a node id: any node. */
    static final int ANY = 0;

    /** Whether it may claim to be this node. */
    public boolean mayBe(int otherNodeId) {
      return nodeId == ANY || nodeId == otherNodeId;
    }

    @Override
    public boolean mayManage() {
      return true;
    }

    @Override
    public Optional<String> whyNoClient() {
      return Optional.of("a node's certificate is for frames between nodes, not for clients");
    }
  }

  /** The operator or an administrator. */
  record Admin() implements Identity {
    @Override
    public boolean mayManage() {
      return true;
    }

    @Override
    public boolean isAdmin() {
      return true;
    }
  }

  /** A client of all groups. */
  record ClusterClient() implements Identity {
    @Override
    public boolean mayManage() {
      return true;
    }
  }

  /**
   * A client of one group. The certificate tells whether it is for the current group of this name.
   */
  record GroupClient(String namespace, String name, GroupCertificate certificate)
      implements Identity {
    /** For any group of this name. */
    public GroupClient(String namespace, String name) {
      this(namespace, name, new GroupCertificate(Optional.empty(), Instant.EPOCH));
    }

    @Override
    public Optional<String> onlyGroup() {
      return Optional.of(name + "." + namespace);
    }
  }

  /**
   * A client that its group knows by name. The group decides whether it is let in, and what it may
   * do there.
   *
   * @param uid tells this client's certificates from those of an earlier one with the same name;
   *     empty if the certificate has none
   */
  record NamedClient(String namespace, String group, String name, Optional<String> uid)
      implements Identity {
    @Override
    public Optional<String> onlyGroup() {
      return Optional.of(group + "." + namespace);
    }
  }

  /**
   * TLS without a certificate, or with one without a role in this cluster.
   *
   * @param certified whether its certificate is valid and only lacks a role
   */
  record Stranger(String why, boolean certified) implements Identity {
    /** One without a valid certificate. */
    public Stranger(String why) {
      this(why, false);
    }

    @Override
    public Optional<String> whyNoClient() {
      return Optional.of(why);
    }
  }

  /**
   * A connection without TLS, so the identity is unknown.
   *
   * @param chosen whether the node has no TLS; if it has, plain text gets no access
   */
  record PlainText(boolean chosen) implements Identity {
    @Override
    public boolean mayManage() {
      return chosen;
    }

    @Override
    public Optional<String> whyNoClient() {
      return chosen
          ? Optional.empty()
          : Optional.of("this node takes requests over TLS only, with a client certificate");
    }
  }
}
