package io.multiraft.node.etcd.transport;

import static io.multiraft.node.etcd.transport.Http2Client.framed;
import static io.multiraft.node.etcd.transport.Http2Client.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.PutRequest;
import io.multiraft.node.etcd.EtcdPort;
import io.multiraft.node.etcd.EtcdServer;
import io.multiraft.node.etcd.InMemoryGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class GrpcLogsTest {
  private static final int TOO_LARGE = EtcdServer.MAX_REQUEST_BYTES + 1;

  private final Logger grpc = Logger.getLogger("io.grpc");
  private final List<Throwable> logged = new CopyOnWriteArrayList<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord entry) {
          Optional.ofNullable(entry.getThrown()).ifPresent(logged::add);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void listen() {
    grpc.addHandler(handler);
  }

  @AfterEach
  void stopListening() {
    grpc.removeHandler(handler);
  }

  @Test
  void doesNotLogRequestsThatAreTooLargeOrMalformed() throws Exception {
    try (EtcdPort port = new EtcdPort(Optional.of("a.default"), 7_000, new InMemoryGroup(1, "a"));
        Http2Client client = new Http2Client(port.port())) {
      byte[] announced = ByteBuffer.allocate(5).put((byte) 0).putInt(TOO_LARGE).array();
      client.call(1, request("Put"), announced).response(1);
      client.call(3, request("Put"), framed(new byte[] {-1})).response(3);
      client.call(5, request("Put").add("grpc-encoding", "gzip"), compressed()).response(5);
      byte[] notGzip = {1, 0, 0, 0, 2, 7, 7};
      client.call(7, request("Put").add("grpc-encoding", "gzip"), notGzip).response(7);
      client.call(9, request("Put"), notGzip).response(9);
      client.call(11, request("Put"), new byte[] {2, 0, 0, 0, 0}).response(11);
      client.call(13, request("Put"), framed(new byte[0])).response(13); // after all their work
    }

    assertThat(logged).isEmpty();
  }

  private static byte[] compressed() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      PutRequest.newBuilder()
          .setValue(ByteString.copyFrom(new byte[TOO_LARGE]))
          .build()
          .writeTo(gzip);
    }
    byte[] message = framed(bytes.toByteArray());
    message[0] = 1;
    return message;
  }

  @Test
  void logsOtherErrorsOfTheDeframer() {
    GrpcLogs.quieten();
    RuntimeException thrown = new IllegalStateException();

    Logger.getLogger("io.grpc.netty.NettyServerStream").log(Level.WARNING, "failed", thrown);

    assertThat(logged).containsExactly(thrown);
  }
}
