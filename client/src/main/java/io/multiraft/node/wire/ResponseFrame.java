package io.multiraft.node.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/**
 * A response (wire protocol, sections 2.2, 2.7 and 12.1).
 *
 * @param type type of response
 * @param sourceId server id of the sender
 * @param destinationId server id of the receiver; for a client, the leader's
 * @param term the sender's term
 * @param nextIndex the next index that the sender wants
 * @param accepted whether the request was accepted
 * @param flags bits of {@link Flags}
 * @param groupId the request's group, 0 without {@link Flags#EXTENDED_HEADER}
 * @param requestId the request's id, 0 without {@link Flags#REQUEST_ID}
 * @param meta metadata at the start of the body, {@code null} exactly without {@link
 *     Flags#INCLUDE_META}
 * @param nextBatchBytesHint if positive, payload bytes wanted in the next batch; if negative,
 *     heartbeats only; 0 for no limit
 * @param context additional bytes, depending on the type; may be empty
 * @param resultCode {@code null} exactly without {@link Flags#RESULT_CODE}
 */
public record ResponseFrame(
    MessageType type,
    int sourceId,
    int destinationId,
    long term,
    long nextIndex,
    boolean accepted,
    int flags,
    int groupId,
    long requestId,
    byte[] meta,
    long nextBatchBytesHint,
    byte[] context,
    ResultCode resultCode)
    implements Frame {
  /** Bytes of the header without its extension. */
  public static final int LEGACY_HEADER_BYTES = 39;

  private static final String NO_SPACE = "no space";

  /** Bytes of the hint block: version, length, value. */
  static final int HINT_BYTES = 2 + 2 + 8;

  private static final byte[] NOTHING = {};

  public ResponseFrame {
    if (type.isRequest()) {
      throw new IllegalArgumentException(type + " is not a response");
    }
    Objects.requireNonNull(context, "context");
    FrameParts.checkForm(flags, groupId, requestId);
    FrameParts.checkAnnounced(flags, Flags.INCLUDE_META, meta != null);
    FrameParts.checkAnnounced(flags, Flags.RESULT_CODE, resultCode != null);
    if (nextBatchBytesHint != 0) {
      FrameParts.checkAnnounced(flags, Flags.INCLUDE_HINT, true);
    }
  }

  /**
   * Returns the response to a request, in the same form and with the same group and request id. The
   * checksum covers the body if the request's does and the form is the extended one; NuRaft never
   * covers the body of a response.
   */
  public static ResponseFrame to(
      RequestFrame request, int sourceId, long term, long nextIndex, boolean accepted) {
    int kept = request.isExtended() ? Flags.FORM | Flags.CRC_ENTIRE : 0;
    return new ResponseFrame(
        request.type().responseType(),
        sourceId,
        request.sourceId(),
        term,
        nextIndex,
        accepted,
        request.flags() & kept,
        request.groupId(),
        request.requestId(),
        null,
        0,
        NOTHING,
        null);
  }

  /**
   * Returns the response if the request's group or member is not on this node (wire protocol,
   * section 12.2): with the ids swapped, the request's term, and the code as body.
   */
  public static ResponseFrame refusal(RequestFrame request, ResultCode code) {
    if (!code.isRefusal()) {
      throw new IllegalArgumentException(code + " is the response of a member");
    }
    return to(request, request.destinationId(), request.term(), 0, false).withResultCode(code);
  }

  /** Refuses a command because the disk is nearly full. Older peers see only {@code BUSY}. */
  public static ResponseFrame noSpace(RequestFrame request) {
    return refusal(request, ResultCode.BUSY).withContext(NO_SPACE.getBytes(StandardCharsets.UTF_8));
  }

  /** Whether this is the refusal of {@link #noSpace}. */
  public boolean isNoSpace() {
    return ResultCode.BUSY.equals(resultCode)
        && Arrays.equals(context, NO_SPACE.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Whether the group or member does not exist there. Check this first: the other fields have no
   * meaning then.
   */
  public boolean isRefusal() {
    return resultCode != null && resultCode.isRefusal();
  }

  /** Returns the response with another destination; for clients, this is the leader. */
  public ResponseFrame toServer(int destination) {
    return new ResponseFrame(
        type,
        sourceId,
        destination,
        term,
        nextIndex,
        accepted,
        flags,
        groupId,
        requestId,
        meta,
        nextBatchBytesHint,
        context,
        resultCode);
  }

  /**
   * Returns the response with the outcome of a client's request.
   *
   * @param leader the leader's server id
   * @param bytes the result or a message; may be empty
   */
  public ResponseFrame withOutcome(int leader, ResultCode code, byte[] bytes) {
    return new ResponseFrame(
        type,
        sourceId,
        leader,
        term,
        nextIndex,
        accepted,
        flags | Flags.RESULT_CODE,
        groupId,
        requestId,
        meta,
        nextBatchBytesHint,
        bytes,
        Objects.requireNonNull(code));
  }

  /** Returns the response as a rejection with a code and a message. */
  public ResponseFrame rejected(ResultCode code, String why) {
    return new ResponseFrame(
            type,
            sourceId,
            destinationId,
            term,
            nextIndex,
            false,
            flags,
            groupId,
            requestId,
            meta,
            nextBatchBytesHint,
            why.getBytes(StandardCharsets.UTF_8),
            resultCode)
        .withResultCode(code);
  }

  /** Returns the response with metadata. */
  public ResponseFrame withMeta(byte[] blob) {
    Objects.requireNonNull(blob);
    return with(flags | Flags.INCLUDE_META, blob, nextBatchBytesHint, context, resultCode);
  }

  /** Returns the response with a hint for the next batch. */
  public ResponseFrame withNextBatchBytesHint(long hint) {
    return with(flags | Flags.INCLUDE_HINT, meta, hint, context, resultCode);
  }

  /** Returns the response with this context. */
  public ResponseFrame withContext(byte[] bytes) {
    return with(flags, meta, nextBatchBytesHint, bytes, resultCode);
  }

  /** Returns the response with a result code. */
  public ResponseFrame withResultCode(ResultCode code) {
    Objects.requireNonNull(code);
    return with(flags | Flags.RESULT_CODE, meta, nextBatchBytesHint, context, code);
  }

  private ResponseFrame with(
      int newFlags, byte[] newMeta, long newHint, byte[] newContext, ResultCode newCode) {
    return new ResponseFrame(
        type,
        sourceId,
        destinationId,
        term,
        nextIndex,
        accepted,
        newFlags,
        groupId,
        requestId,
        newMeta,
        newHint,
        newContext,
        newCode);
  }

  @Override
  public int headerBytes() {
    return LEGACY_HEADER_BYTES + Flags.extensionBytes(flags);
  }

  @Override
  public long bodyBytes() {
    return (meta == null ? 0L : Integer.BYTES + meta.length)
        + ((flags & Flags.INCLUDE_HINT) != 0 ? HINT_BYTES : 0)
        + context.length
        + (resultCode == null ? 0 : Integer.BYTES);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ResponseFrame that
        && type == that.type
        && sourceId == that.sourceId
        && destinationId == that.destinationId
        && term == that.term
        && nextIndex == that.nextIndex
        && accepted == that.accepted
        && flags == that.flags
        && groupId == that.groupId
        && requestId == that.requestId
        && Arrays.equals(meta, that.meta)
        && nextBatchBytesHint == that.nextBatchBytesHint
        && Arrays.equals(context, that.context)
        && Objects.equals(resultCode, that.resultCode);
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        type, sourceId, destinationId, term, nextIndex, accepted, flags, groupId, requestId);
  }

  @Override
  public String toString() {
    return "%s[group=%d, %d->%d, term=%d, next=%d, accepted=%s, request=%d, flags=%s, code=%s]"
        .formatted(
            type,
            groupId,
            sourceId,
            destinationId,
            term,
            nextIndex,
            accepted,
            requestId,
            Flags.names(flags),
            resultCode);
  }
}
