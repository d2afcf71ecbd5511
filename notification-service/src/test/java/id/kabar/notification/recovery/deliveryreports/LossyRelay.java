package id.kabar.notification.recovery.deliveryreports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes unencrypted SMTP on to a server, and can lose the reply to one email. */
final class LossyRelay implements AutoCloseable {

  /** Marks the email whose reply is lost, so that the server can treat it differently. */
  static final String HEADER = "X-Reply-Lost";

  private static final Logger log = LoggerFactory.getLogger(LossyRelay.class);

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final AtomicBoolean losesNext = new AtomicBoolean();

  LossyRelay(int serverPort) throws IOException {
    inBackground(
        () -> {
          while (!listener.isClosed()) {
            Socket client = listener.accept();
            inBackground(() -> relay(client, serverPort));
          }
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  void loseNextReply() {
    losesNext.set(true);
  }

  private void relay(Socket client, int serverPort) throws IOException {
    try (client;
        var server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
      Thread replies =
          inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
      var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
      boolean loses = false;
      for (String line; (line = lines.readLine()) != null; ) {
        if (line.startsWith("Subject:") && losesNext.getAndSet(false)) {
          loses = true;
          line = HEADER + ": yes\r\n" + line;
        }
        if (loses && line.equals(".")) {
          client.close();
          server.getOutputStream().write(".\r\nQUIT\r\n".getBytes(ISO_8859_1));
          replies.join();
          return;
        }
        server.getOutputStream().write((line + "\r\n").getBytes(ISO_8859_1));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  interface Transfer {
    void run() throws IOException;
  }

  static Thread inBackground(Transfer transfer) {
    return Thread.startVirtualThread(
        () -> {
          try {
            transfer.run();
          } catch (IOException e) {
            log.debug("A relayed connection has ended: {}", e.toString());
          }
        });
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
