package io.multiraft.node.etcd.transport;

import io.grpc.Metadata;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The headers of a call that may be a direct one.
 *
 * @param timeoutNanos 0 if the client has no deadline
 */
record DirectRequest(
    DirectMethod<?, ?> method, String authority, Metadata metadata, long timeoutNanos) {
  static final AsciiString GRPC = AsciiString.cached("application/grpc");

  private static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");

  /** Method, path, authority and content type. */
  private static final int REQUIRED_HEADERS = 4;

  /** What most clients send, and no service reads. */
  private static final List<AsciiString> IGNORED =
      List.of(
          Http2Headers.PseudoHeaderName.SCHEME.value(),
          HttpHeaderNames.TE,
          HttpHeaderNames.USER_AGENT,
          HttpHeaderNames.ACCEPT_ENCODING,
          AsciiString.cached("grpc-accept-encoding"),
          AsciiString.cached("client-api-version"));

  private record Known(AsciiString name, Metadata.Key<String> key) {
    Known(Metadata.Key<String> key) {
      this(AsciiString.cached(key.name()), key);
    }
  }

  private static final List<Known> METADATA =
      List.of(
          new Known(CallHeaders.GROUP),
          new Known(CallHeaders.NEEDS_LEADER),
          new Known(CallHeaders.TOKEN));

  /** Mostly from nodes; looked for only if there are more headers than the others explain. */
  private static final List<Known> RARE_METADATA =
      List.of(
          new Known(CallHeaders.AUTHORIZATION),
          new Known(ForwardHeaders.FORWARDED),
          new Known(ForwardHeaders.CERTIFICATE),
          new Known(ForwardHeaders.CLIENT),
          new Known(ForwardHeaders.USER_ONLY),
          new Known(ForwardHeaders.SEARCH));

  private static final AsciiString USER = AsciiString.cached(ForwardHeaders.CERTIFIED_USER.name());

  /** These change what grpc-java does with a call. */
  private static final List<AsciiString> FOR_GRPC =
      List.of(
          AsciiString.cached("grpc-encoding"), HttpHeaderNames.HOST, HttpHeaderNames.CONNECTION);

  /** Returns empty if a header that matters is repeated or unusual. */
  static Optional<DirectRequest> of(DirectMethod<?, ?> method, Http2Headers headers) {
    CharSequence timeout = headers.get(TIMEOUT);
    long timeoutNanos = timeout == null ? 0 : GrpcTimeout.nanos(timeout);
    if (!HttpMethod.POST.asciiName().contentEquals(headers.method())
        || !GRPC.contentEquals(headers.get(HttpHeaderNames.CONTENT_TYPE))
        || headers.authority() == null
        || (timeout != null && timeoutNanos == 0)) {
      return Optional.empty();
    }
    int understood = REQUIRED_HEADERS + (timeout == null ? 0 : 1);
    for (int i = 0; i < IGNORED.size(); i++) {
      understood += headers.get(IGNORED.get(i)) == null ? 0 : 1;
    }
    Metadata metadata = new Metadata();
    understood += copy(METADATA, headers, metadata);
    if (understood < headers.size()) {
      understood += copy(RARE_METADATA, headers, metadata) + copyUser(headers, metadata);
    }
    boolean isUsual =
        understood == headers.size() || (!method.isTraced() && mayIgnoreRest(headers, metadata));
    return isUsual && isPrintable(headers.authority())
        ? Optional.of(
            new DirectRequest(method, headers.authority().toString(), metadata, timeoutNanos))
        : Optional.empty();
  }

  /** Whether nobody reads the other headers, such as those of proxies. They cannot be listed. */
  private static boolean mayIgnoreRest(Http2Headers headers, Metadata copied) {
    for (int i = 0; i < FOR_GRPC.size(); i++) {
      if (headers.get(FOR_GRPC.get(i)) != null) {
        return false;
      }
    }
    return headers.getAll(TIMEOUT).size() <= 1
        && headers.get(USER) == null
        && areCopied(METADATA, headers, copied)
        && areCopied(RARE_METADATA, headers, copied);
  }

  private static boolean areCopied(List<Known> known, Http2Headers headers, Metadata copied) {
    for (int i = 0; i < known.size(); i++) {
      Known header = known.get(i);
      if (headers.get(header.name()) != null
          && (!copied.containsKey(header.key()) || headers.getAll(header.name()).size() > 1)) {
        return false;
      }
    }
    return true;
  }

  /** Returns how many headers were copied. */
  private static int copy(List<Known> known, Http2Headers headers, Metadata metadata) {
    int copied = 0;
    for (int i = 0; i < known.size(); i++) {
      CharSequence value = headers.get(known.get(i).name());
      if (value != null && isPrintable(value)) {
        metadata.put(known.get(i).key(), value.toString());
        copied++;
      }
    }
    return copied;
  }

  private static int copyUser(Http2Headers headers, Metadata metadata) {
    CharSequence value = headers.get(USER);
    if (value == null) {
      return 0;
    }
    try {
      metadata.put(ForwardHeaders.CERTIFIED_USER, Base64.getDecoder().decode(value.toString()));
      return 1;
    } catch (IllegalArgumentException e) {
      return 0; // grpc-java decides what it means
    }
  }

  private static boolean isPrintable(CharSequence text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }
}
