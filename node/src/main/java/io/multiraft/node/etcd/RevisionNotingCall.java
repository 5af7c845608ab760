package io.multiraft.node.etcd;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ServerCall;
import io.multiraft.node.kv.KeyValueStateMachine;

/**
 * A call that another member answers in place of this node's own. Tells the own store which
 * revisions clients get, so that it later serves them no older one.
 */
final class RevisionNotingCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private final KeyValueStateMachine store;

  RevisionNotingCall(ServerCall<Q, R> client, KeyValueStateMachine store) {
    super(client);
    this.store = store;
  }

  @Override
  public void sendMessage(R response) {
    if (response instanceof Message message) {
      FieldDescriptor field = message.getDescriptorForType().findFieldByName("header");
      if (field != null && message.getField(field) instanceof ResponseHeader header) {
        store.noteAnsweredByOthers(header.getRevision());
      }
    }
    super.sendMessage(response);
  }
}
