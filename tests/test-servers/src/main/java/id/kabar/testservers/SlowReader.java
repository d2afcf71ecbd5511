package id.kabar.testservers;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/**
 * A loopback port in front of a server. It stalls during an upload and reads slowly, so that the
 * sender's socket buffer fills and its writes are cut short.
 */
public final class SlowReader implements AutoCloseable {

  private static final int BLOCK_BYTES = 16 * 1024;
  private static final int BYTES_BETWEEN_STALLS = 4 * 1024 * 1024;
  private static final Duration STALL = Duration.ofMillis(500);
  private static final Duration PAUSE_AFTER_BLOCK = Duration.ofMillis(1);
  private static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");

  private final ServerSocket listener = new ServerSocket();

  public SlowReader(int serverPort) throws IOException {
    listener.setReceiveBufferSize(2 * BLOCK_BYTES); // Linux would let it grow to megabytes
    listener.bind(new InetSocketAddress(LOCALHOST, 0));
    untilClosed(
        () -> {
          while (true) {
            Socket client = listener.accept();
            untilClosed(() -> forward(client, serverPort));
          }
        });
  }

  public int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private static void forward(Socket client, int serverPort)
      throws IOException, InterruptedException {
    try (client;
        Socket server = new Socket(LOCALHOST, serverPort)) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      untilClosed(
          () -> {
            try (client) {
              server.getInputStream().transferTo(client.getOutputStream());
            }
          });
      InputStream upload = client.getInputStream();
      byte[] block = new byte[BLOCK_BYTES];
      long untilStall = BLOCK_BYTES;
      for (int count = upload.read(block); count >= 0; count = upload.read(block)) {
        server.getOutputStream().write(block, 0, count);
        untilStall -= count;
        if (untilStall < 0) {
          untilStall = BYTES_BETWEEN_STALLS;
          Thread.sleep(STALL);
        }
        Thread.sleep(PAUSE_AFTER_BLOCK);
      }
    }
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private static void untilClosed(Work work) {
    Thread.startVirtualThread(
        () -> {
          try {
            work.run();
          } catch (IOException | InterruptedException e) {
            IO.println("The slow reader's socket has ended: " + e);
          }
        });
  }
}
