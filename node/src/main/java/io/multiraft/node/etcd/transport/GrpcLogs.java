package io.multiraft.node.etcd.transport;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Stops gRPC from logging a stack trace for each HTTP/2 protocol error, and for each request that
 * is too large or badly framed: any client could fill the disk.
 */
public final class GrpcLogs {
  // kept in fields, since a logger loses its settings when it is garbage collected
  private static final Logger CONNECTIONS =
      Logger.getLogger("io.grpc.netty.NettyServerTransport.connections");
  private static final Logger STREAMS = Logger.getLogger("io.grpc.netty.NettyServerHandler");
  private static final Logger FRAMING = Logger.getLogger("io.grpc.netty.NettyServerStream");

  private GrpcLogs() {}

  public static void quieten() {
    CONNECTIONS.setLevel(Level.OFF);
    STREAMS.setFilter(entry -> !"Stream Error".equals(entry.getMessage()));
    FRAMING.setFilter(entry -> !isBadlyFramed(entry.getThrown()));
  }

  /** A wrong length or flag, or no gzip header where the flag announces one. */
  private static boolean isBadlyFramed(Throwable thrown) {
    return thrown instanceof StatusRuntimeException
        || (thrown != null && thrown.getCause() instanceof IOException);
  }
}
