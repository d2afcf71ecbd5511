package id.kabar.notification.provider.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An SMTP server that replies as it is told, or closes the connection, or says nothing at all. */
public final class ScriptedSmtp implements AutoCloseable {

  /** In place of a reply. */
  public static final String CLOSES = "closes";

  public static final String IS_SILENT = "is silent";

  private final ServerSocket server;
  private final Map<String, String> replies = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger accepted = new AtomicInteger();

  public ScriptedSmtp() {
    try {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(this::listen);
  }

  public int port() {
    return server.getLocalPort();
  }

  public int connections() {
    return connections.get();
  }

  /** Emails that came with their last byte, whatever it replied. */
  public int received() {
    return accepted.get();
  }

  /**
   * From now on.
   *
   * @param command EHLO, MAIL, RCPT, DATA, or a dot for the end of the data
   */
  public ScriptedSmtp to(String command, String reply) {
    replies.put(command, reply);
    return this;
  }

  private void listen() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        connections.incrementAndGet();
        Thread.ofVirtual().start(() -> converse(client));
      } catch (IOException e) {
        return; // closed
      }
    }
  }

  private void converse(Socket client) {
    try (client;
        var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))) {
      say(client, "220 ready");
      boolean data = false;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (data && !line.equals(".")) {
          continue;
        }
        String command = data ? "." : line.split(" ", 2)[0].toUpperCase(Locale.ROOT);
        accepted.addAndGet(data ? 1 : 0);
        String reply = replies.getOrDefault(command, command.equals("DATA") ? "354 go" : "250 ok");
        if (reply.equals(CLOSES)) {
          return;
        }
        if (!reply.equals(IS_SILENT)) {
          say(client, reply);
        }
        data = reply.startsWith("354");
      }
    } catch (IOException e) {
      // the client has gone, as clients do
    }
  }

  private static void say(Socket client, String line) throws IOException {
    client.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
