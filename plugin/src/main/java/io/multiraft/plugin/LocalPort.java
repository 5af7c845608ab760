package io.multiraft.plugin;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;

/** A local port that forwards every connection to one group. */
final class LocalPort implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 256;
  private final Upstream node;
  private final ServerSocket listener;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

  /** Connects to the group. */
  interface Upstream {
    /** Opens a connection to the group for this client. */
    Socket connect(Socket client) throws IOException;
  }

  /**
   * Listens until it is closed.
   *
   * @param port 0 for a free one
   * @param node connects to a node that has a member of the group
   * @throws IOException if the port is in use
   */
  LocalPort(int port, Upstream node) throws IOException {
    this.node = node;
    this.listener = new ServerSocket();
    this.listener.bind(new InetSocketAddress("127.0.0.1", port));
    Daemons.start("acceptor", this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        connections.acquire();
        Socket client = listener.accept();
        Daemons.start("client " + client.getPort(), () -> serve(client));
      } catch (IOException e) {
        return; // closed
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket upstream = node.connect(client)) {
      client.setTcpNoDelay(true);
      Daemons.start("upstream " + client.getPort(), () -> copy(upstream, client));
      copy(client, upstream);
    } catch (IOException | CommandFailure e) {
      System.err.println("Connection failed: " + e.getMessage());
    } finally {
      connections.release();
    }
  }

  /** Copies until one side ends, then closes both, which also ends the other direction. */
  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      OutputStream out = to.getOutputStream();
      from.getInputStream().transferTo(out);
    } catch (IOException e) {
      // One side closed the connection; both are closed now.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
