package io.multiraft.node.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;

/** etcd's {@code UserAddOptions}, which the generated classes do not have. */
public final class UserOptions {
  static final int NO_PASSWORD_FIELD = 1;

  private UserOptions() {}

  /** Whether the options in this field of a message have {@code no_password}. */
  public static boolean hasNoPassword(Message message, int field)
      throws InvalidProtocolBufferException {
    for (ByteString options : message.getUnknownFields().getField(field).getLengthDelimitedList()) {
      if (UnknownFieldSet.parseFrom(options)
          .getField(NO_PASSWORD_FIELD)
          .getVarintList()
          .contains(1L)) {
        return true;
      }
    }
    return false;
  }
}
