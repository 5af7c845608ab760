package io.multiraft.node.kv;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.nio.ByteBuffer;

/**
 * Parses writes so that {@link LargeValues} are copied straight from the log entry into their
 * pieces. What else the store keeps is copied, too, or it would keep the whole entry.
 */
final class WriteParser {
  private WriteParser() {}

  static PutRequest parsePut(ByteBuffer body) throws InvalidProtocolBufferException {
    return body.remaining() <= LargeValues.MAX_WHOLE_BYTES
        ? PutRequest.parseFrom(body)
        : detach(parseShared(PutRequest.parser(), body));
  }

  static TxnRequest parseTxn(ByteBuffer body) throws InvalidProtocolBufferException {
    return body.remaining() <= LargeValues.MAX_WHOLE_BYTES
        ? TxnRequest.parseFrom(body)
        : detach(parseShared(TxnRequest.parser(), body));
  }

  private static <T> T parseShared(Parser<T> parser, ByteBuffer body)
      throws InvalidProtocolBufferException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(body).newCodedInput();
    in.enableAliasing(true);
    T request = parser.parseFrom(in);
    in.checkLastTagWas(0); // as parsing a buffer does
    return request;
  }

  private static PutRequest detach(PutRequest put) {
    return put.toBuilder()
        .setKey(LargeValues.copyWhole(put.getKey()))
        .setValue(LargeValues.copy(put.getValue()))
        .build();
  }

  private static TxnRequest detach(TxnRequest txn) {
    TxnRequest.Builder detached = txn.toBuilder().clearSuccess().clearFailure();
    txn.getSuccessList().forEach(op -> detached.addSuccess(detach(op)));
    txn.getFailureList().forEach(op -> detached.addFailure(detach(op)));
    return detached.build();
  }

  private static RequestOp detach(RequestOp op) {
    return switch (op.getRequestCase()) {
      case REQUEST_PUT -> op.toBuilder().setRequestPut(detach(op.getRequestPut())).build();
      case REQUEST_TXN -> op.toBuilder().setRequestTxn(detach(op.getRequestTxn())).build();
      case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> op; // nothing of it is kept
    };
  }
}
