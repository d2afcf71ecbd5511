package id.kabar.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** A server that counts each connection, and then closes it. */
public final class Decoy implements AutoCloseable {

  private final ServerSocket socket;
  private final AtomicInteger connections = new AtomicInteger();

  /** Listens on a free port of 127.0.0.1. */
  public Decoy() throws IOException {
    this("127.0.0.1", 0);
  }

  public Decoy(String address, int port) throws IOException {
    socket = new ServerSocket(port, 0, InetAddress.ofLiteral(address));
    Thread.startVirtualThread(this::count);
  }

  private void count() {
    while (!socket.isClosed()) {
      try (var _ = socket.accept()) {
        connections.incrementAndGet();
      } catch (IOException e) {
        if (!socket.isClosed()) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  public int port() {
    return socket.getLocalPort();
  }

  public int connections() {
    return connections.get();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
