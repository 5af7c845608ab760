package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.nio.ByteBuffer;

/**
 * Parses writes without copying a value that is nearly all of its log entry. The store then keeps
 * the entry's array. Other values and the keys of puts are copied: they would keep much more memory
 * than the quota counts. So would {@link LargeValues}.
 */
final class SharedValues {
  /** Below this, copying costs less than rebuilding the request. */
  private static final int MIN_ENTRY_BYTES = 4 << 10;

  /** A shared value is at least so many times as large as the rest of its entry. */
  private static final int MIN_TIMES_THE_REST = 16;

  private SharedValues() {}

  /**
   * @param body wraps the entry's array, and is at the request
   */
  static PutRequest parsePut(ByteBuffer body) throws InvalidProtocolBufferException {
    return body.capacity() < MIN_ENTRY_BYTES
        ? PutRequest.parseFrom(body)
        : detach(parseShared(PutRequest.parser(), body), body.capacity());
  }

  /** Like {@link #parsePut}. */
  static TxnRequest parseTxn(ByteBuffer body) throws InvalidProtocolBufferException {
    return body.capacity() < MIN_ENTRY_BYTES
        ? TxnRequest.parseFrom(body)
        : detach(parseShared(TxnRequest.parser(), body), body.capacity());
  }

  private static <T> T parseShared(Parser<T> parser, ByteBuffer body)
      throws InvalidProtocolBufferException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(body).newCodedInput();
    in.enableAliasing(true);
    T request = parser.parseFrom(in);
    in.checkLastTagWas(0); // as parsing a buffer does
    return request;
  }

  private static PutRequest detach(PutRequest put, int entryBytes) {
    return put.toBuilder()
        .setKey(copy(put.getKey()))
        .setValue(toStore(put.getValue(), entryBytes))
        .build();
  }

  private static TxnRequest detach(TxnRequest txn, int entryBytes) {
    TxnRequest.Builder detached = txn.toBuilder().clearSuccess().clearFailure();
    txn.getSuccessList().forEach(op -> detached.addSuccess(detach(op, entryBytes)));
    txn.getFailureList().forEach(op -> detached.addFailure(detach(op, entryBytes)));
    return detached.build();
  }

  private static RequestOp detach(RequestOp op, int entryBytes) {
    return switch (op.getRequestCase()) {
      case REQUEST_PUT ->
          op.toBuilder().setRequestPut(detach(op.getRequestPut(), entryBytes)).build();
      case REQUEST_TXN ->
          op.toBuilder().setRequestTxn(detach(op.getRequestTxn(), entryBytes)).build();
      case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> op; // nothing of it is kept
    };
  }

  private static ByteString toStore(ByteString value, int entryBytes) {
    if (LargeValues.isLarge(value)) {
      return LargeValues.split(value);
    }
    return entryBytes - value.size() <= value.size() / MIN_TIMES_THE_REST ? value : copy(value);
  }

  private static ByteString copy(ByteString bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.toByteArray());
  }
}
