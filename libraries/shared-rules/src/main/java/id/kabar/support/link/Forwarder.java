package id.kabar.support.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Phaser;

/**
 * The host's end of the link. It listens only on a Unix socket, and dials one port of localhost,
 * which no client can choose.
 */
public final class Forwarder implements Closeable {

  private final int port;
  private final Phaser connections = new Phaser(1);
  private final ServerSocketChannel listener;

  /** Replaces the socket that a killed forwarder has left. */
  public Forwarder(Path socket, int port) throws IOException {
    this.port = port;
    Files.deleteIfExists(socket);
    listener =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket));
    Relay.serve(listener, this::forward);
  }

  /** The container host-link. */
  static void main() throws IOException, InterruptedException {
    for (Route route : Route.values()) {
      for (int port : route.ports(System.getenv())) {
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
    connections.arriveAndAwaitAdvance();
  }

  private void forward(SocketChannel client) throws IOException {
    connections.register();
    try (SocketChannel server = dialOrExplain(client)) {
      client.write(ByteBuffer.wrap(new byte[] {Relay.CONNECTED}));
      Relay.join(client, server);
    } finally {
      connections.arriveAndDeregister();
    }
  }

  private SocketChannel dialOrExplain(SocketChannel client) throws IOException {
    try {
      return dial("127.0.0.1");
    } catch (IOException failure) {
      try {
        return dial("::1");
      } catch (IOException | IllegalArgumentException withIpv6) { // a host may have no IPv6
        client.write(UTF_8.encode(String.valueOf(failure.getMessage())));
        throw failure;
      }
    }
  }

  private SocketChannel dial(String address) throws IOException {
    return SocketChannel.open(new InetSocketAddress(InetAddress.ofLiteral(address), port));
  }
}
