package id.kabar.support.link;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Copies bytes between connections, without interpreting them. */
final class Tunnel {

  /** The forwarder's first byte if it has reached the server. Otherwise it sends the cause. */
  static final byte CONNECTED = 0;

  interface Handler {
    void handle(SocketChannel client) throws IOException;
  }

  private Tunnel() {}

  /** Handles and then closes each connection in its own thread, until the listener is closed. */
  static void serve(ServerSocketChannel listener, Handler handler) {
    Thread.startVirtualThread(
        () -> {
          while (listener.isOpen()) {
            try {
              SocketChannel client = listener.accept();
              Thread.startVirtualThread(() -> handle(client, handler));
            } catch (IOException e) {
              if (listener.isOpen()) { // for example, out of file descriptors
                log(Level.WARNING, e);
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
              }
            }
          }
        });
  }

  private static void handle(SocketChannel client, Handler handler) {
    try (client) {
      handler.handle(client);
    } catch (IOException e) {
      log(Level.DEBUG, e); // the peers see a closed connection, and report it
    }
  }

  /** Returns when either side has closed. The caller then closes both. */
  static void join(SocketChannel client, SocketChannel server) throws IOException {
    Thread.startVirtualThread(
        () -> {
          try {
            copy(client, server);
            server.close();
          } catch (IOException e) {
            // The server stays open for reading, because it may have sent its reason for closing.
            log(Level.DEBUG, e);
          }
        });
    copy(server, client);
  }

  /** Returns when the source has ended, and throws if the target has. */
  private static void copy(SocketChannel source, SocketChannel target) throws IOException {
    if (target.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
      target.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
    // Not transferTo, whose exception does not say which side has ended.
    ByteBuffer buffer = ByteBuffer.allocate(32 * 1024);
    OutputStream out = Channels.newOutputStream(target); // the channel may write only a part
    while (read(source, buffer.clear())) {
      out.write(buffer.array(), 0, buffer.position());
    }
  }

  private static boolean read(SocketChannel source, ByteBuffer buffer) {
    try {
      return source.read(buffer) >= 0;
    } catch (IOException reset) {
      return false;
    }
  }

  private static void log(Level level, IOException failure) {
    System.getLogger(Tunnel.class.getName())
        .log(level, "Failed to forward a connection: " + failure);
  }
}
