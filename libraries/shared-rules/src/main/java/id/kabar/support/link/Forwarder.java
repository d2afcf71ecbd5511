package id.kabar.support.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * The host's end of the link. It listens only on a Unix socket, and dials one port of localhost,
 * which no client can choose.
 */
public final class Forwarder implements Closeable {

  /** Each connection has 64 KiB of buffers, so this keeps the forwarder within its heap. */
  private static final int MAX_CONNECTIONS = 64;

  /** Shorter than the clients' timeouts, so that they learn the cause. */
  private static final int DIAL_MILLIS = 3_000;

  private final int port;
  private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
  private final ServerSocketChannel listener;

  /** Replaces the socket that a killed forwarder has left. */
  public Forwarder(Path socket, int port) throws IOException {
    this.port = port;
    Files.deleteIfExists(socket);
    listener =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket));
    Tunnel.serve(listener, this::forward);
  }

  /** The container host-link. */
  static void main() throws IOException, InterruptedException {
    for (Route route : Route.values()) {
      for (int port : route.forwarded(System.getenv())) {
        var forwarder = new Forwarder(route.socket(port), port);
        if (route == Route.MAIL) { // cutting off an email's last reply makes its outcome unknown
          Runtime.getRuntime().addShutdownHook(new Thread(forwarder::close));
        }
        IO.println("Forwarding localhost:" + port + " for " + route.service());
      }
    }
    Thread.currentThread().join();
  }

  /** Accepts no further connection, and waits until the open ones have ended. */
  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    permits.acquireUninterruptibly(MAX_CONNECTIONS);
    permits.release(MAX_CONNECTIONS);
  }

  private void forward(SocketChannel client) throws IOException {
    OutputStream response = Channels.newOutputStream(client);
    if (!permits.tryAcquire()) {
      response.write(
          "the host link already carries %s connections to port %s, which is its limit"
              .formatted(MAX_CONNECTIONS, port)
              .getBytes(UTF_8));
      return;
    }
    try (SocketChannel server = dialOrExplain(response)) {
      response.write(Tunnel.CONNECTED);
      Tunnel.join(client, server);
    } finally {
      permits.release();
    }
  }

  private SocketChannel dialOrExplain(OutputStream response) throws IOException {
    try {
      return dial("127.0.0.1");
    } catch (IOException failure) {
      try {
        return dial("::1");
      } catch (IOException | IllegalArgumentException withIpv6) { // a host may have no IPv6
        response.write(
            "%s at port %s of the host's localhost; check that the server runs and listens there"
                .formatted(failure.getMessage(), port)
                .getBytes(UTF_8));
        throw failure;
      }
    }
  }

  private SocketChannel dial(String address) throws IOException {
    var target = new InetSocketAddress(InetAddress.ofLiteral(address), port);
    SocketChannel server = SocketChannel.open();
    try {
      server.socket().connect(target, DIAL_MILLIS);
      return server;
    } catch (IOException | IllegalArgumentException e) {
      server.close();
      throw e;
    }
  }
}
