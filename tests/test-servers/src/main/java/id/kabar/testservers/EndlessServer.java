package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats a text to each client until that hangs up, or has read more than any heap holds. */
public final class EndlessServer implements AutoCloseable {

  private static final long MAX_BYTES = 1L << 30;

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger hangUps = new AtomicInteger();

  public EndlessServer(String start, String repeated) throws IOException {
    byte[] block = repeated.repeat(65_536 / repeated.length() + 1).getBytes(UTF_8);
    Thread.ofVirtual().start(() -> listen(start.getBytes(UTF_8), block));
  }

  /** Starts with the fatal TLS alert {@code handshake_failure} of RFC 8446. */
  public static EndlessServer failingTlsHandshakes() throws IOException {
    return new EndlessServer(new String(new byte[] {21, 3, 3, 0, 2, 2, 40}, UTF_8), " ");
  }

  public int port() {
    return server.getLocalPort();
  }

  /** The clients that have closed their connection before the end. */
  public int hangUps() {
    return hangUps.get();
  }

  private void listen(byte[] start, byte[] block) {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.ofVirtual().start(() -> reply(client, start, block));
      }
    } catch (IOException e) {
      // closed
    }
  }

  private void reply(Socket client, byte[] start, byte[] block) {
    try (client) {
      client.getOutputStream().write(start);
      for (long sent = 0; sent < MAX_BYTES; sent += block.length) {
        client.getOutputStream().write(block);
      }
    } catch (IOException e) {
      hangUps.incrementAndGet();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
