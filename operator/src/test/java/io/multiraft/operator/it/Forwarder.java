package io.multiraft.operator.it;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Between a client and a server on this machine. It can lose connections as a machine does that
 * loses its power: nobody is told, and new ones reach the server, or none does any more.
 */
final class Forwarder implements AutoCloseable {
  private final ServerSocket listener;
  private final int serverPort;
  private final Set<Socket> open = Collections.synchronizedSet(new HashSet<>());
  private final Set<Socket> lost = Collections.synchronizedSet(new HashSet<>());
  private volatile boolean cut;
  private volatile boolean refuses;

  Forwarder(int serverPort) throws IOException {
    this.serverPort = serverPort;
    this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** From now on nothing passes through the connections that there are, and none ends. */
  void loseConnections() {
    synchronized (open) {
      lost.addAll(open);
    }
  }

  /** The same, and new connections are taken and lead nowhere. */
  void cut() {
    cut = true;
    loseConnections();
  }

  /** Closes all connections, and new ones at once, as when the server's process has ended. */
  void refuse() {
    refuses = true;
    closeConnections();
  }

  private void closeConnections() {
    synchronized (open) {
      open.forEach(Forwarder::close);
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "forwarder");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        open.add(client);
        open.add(server);
        if (cut) {
          loseConnections();
        }
        if (refuses) {
          closeConnections();
        }
        start(() -> copy(client, server));
        start(() -> copy(server, client));
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[1 << 16];
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (!lost.contains(from)) {
          out.write(buffer, 0, read);
        }
      }
    } catch (IOException e) {
      // The other one hears of it below.
    }
    if (!lost.contains(from)) {
      close(to);
      open.remove(from);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    closeConnections();
  }
}
