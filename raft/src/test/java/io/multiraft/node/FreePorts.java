package io.multiraft.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds free ports for servers that are started later or restarted. Each JVM has a range of its
 * own, below the ports of outgoing connections (from 32768): nobody else takes a port between its
 * choice and its use.
 */
public final class FreePorts {
  private static final int FIRST = 12_000;
  private static final int END = 32_000;
  private static final int RANGE = 500;

  /** Listens on the first port of the range until the JVM ends, which reserves the others. */
  private static final ServerSocket RESERVATION = reserve();

  private static int taken;

  private FreePorts() {}

  private static ServerSocket reserve() {
    for (int first = FIRST; first < END; first += RANGE) {
      try {
        return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
      } catch (IOException e) {
        // Another JVM has this range.
      }
    }
    throw new IllegalStateException("no range of ports is free from " + FIRST + " on");
  }

  /** Returns a free port that was not returned recently. */
  public static synchronized int next() {
    for (int tries = 1; tries < RANGE; tries++) {
      int offset = 1 + taken++ % (RANGE - 1);
      // Not a listener: a process that another thread starts now would hold it open for a moment.
      try (Socket free = new Socket()) {
        free.setReuseAddress(true);
        free.bind(
            new InetSocketAddress(
                InetAddress.getLoopbackAddress(), RESERVATION.getLocalPort() + offset));
        return free.getLocalPort();
      } catch (IOException e) {
        // In use.
      }
    }
    throw new IllegalStateException("no port is free after " + RESERVATION.getLocalPort());
  }

  /**
   * Returns several free ports. No other thread takes one between them: callers that need
   * consecutive ports would ask again until the range starts over, and get each other's.
   */
  public static synchronized List<Integer> next(int count) {
    return Stream.generate(FreePorts::next).limit(count).toList();
  }
}
