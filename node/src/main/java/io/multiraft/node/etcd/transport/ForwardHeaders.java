package io.multiraft.node.etcd.transport;

import io.grpc.Metadata;

/** Metadata keys of calls that one node forwards to another. */
public final class ForwardHeaders {
  /** Set on calls between nodes: the only group that the client may use, or {@link #ANY_GROUP}. */
  public static final Metadata.Key<String> FORWARDED =
      Metadata.Key.of("multiraft-forwarded", Metadata.ASCII_STRING_MARSHALLER);

  public static final String ANY_GROUP = "*";

  /** Set if the client's certificate is for one group: what the certificate contains about it. */
  public static final Metadata.Key<String> CERTIFICATE =
      Metadata.Key.of("multiraft-group-certificate", Metadata.ASCII_STRING_MARSHALLER);

  /** Set if the client's certificate is for a client that the group has to know by name. */
  public static final Metadata.Key<String> CLIENT =
      Metadata.Key.of("multiraft-client", Metadata.ASCII_STRING_MARSHALLER);

  /** The user whom the client's certificate names, believed from nodes with a certificate only. */
  public static final Metadata.Key<byte[]> CERTIFIED_USER =
      Metadata.Key.of("multiraft-user-bin", Metadata.BINARY_BYTE_MARSHALLER);

  /** Set if the client's certificate has no role: it may only act as a user of the group. */
  public static final Metadata.Key<String> USER_ONLY =
      Metadata.Key.of("multiraft-user-only", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * Trailer of a forwarded call that was not executed, since the node has no running member of the
   * group.
   */
  public static final Metadata.Key<String> NOT_HERE =
      Metadata.Key.of("multiraft-not-here", Metadata.ASCII_STRING_MARSHALLER);

  /** Set on the call with which a node looks for a member of a group. */
  public static final Metadata.Key<String> SEARCH =
      Metadata.Key.of("multiraft-search", Metadata.ASCII_STRING_MARSHALLER);

  /** Trailer of a {@link #SEARCH}: there is a member, but calls would wait until it has loaded. */
  public static final Metadata.Key<String> LOADING =
      Metadata.Key.of("multiraft-loading", Metadata.ASCII_STRING_MARSHALLER);

  private ForwardHeaders() {}
}
