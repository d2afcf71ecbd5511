package id.kabar.notification.sending;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** A policy service with which Postfix limits emails, in words that Kabar does not know. */
final class SendingLimit implements AutoCloseable {

  static final String REPLY = "550 5.4.6 Plenty of parcels already";

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger remaining = new AtomicInteger(Integer.MAX_VALUE);
  private final AtomicReference<String> nextReply = new AtomicReference<>();

  SendingLimit() throws IOException {
    Thread.ofVirtual().start(this::serve);
  }

  String restriction() {
    return "check_policy_service inet:127.0.0.1:" + server.getLocalPort();
  }

  void beginPeriod(int emails) {
    remaining.set(emails);
  }

  void rejectOnce(String reply) {
    nextReply.set(reply);
  }

  private void serve() {
    try (Socket postfix = server.accept()) {
      Thread.ofVirtual().start(this::serve);
      var lines = new BufferedReader(new InputStreamReader(postfix.getInputStream(), UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.isEmpty()) {
          String action =
              Objects.requireNonNullElse(
                  nextReply.getAndSet(null), remaining.getAndDecrement() > 0 ? "DUNNO" : REPLY);
          postfix.getOutputStream().write(("action=" + action + "\n\n").getBytes(UTF_8));
        }
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
