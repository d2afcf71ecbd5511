package id.kabar.notification.recovery.deliveryreports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes unencrypted IMAP on to a server, and rejects some commands once their quota is used. */
final class ThrottlingProxy implements AutoCloseable {

  /** How many more of those commands it passes on. Each rejection lowers it below zero. */
  final AtomicInteger quota = new AtomicInteger();

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final String limitedCommand;
  private final Rejection rejection;

  interface Rejection {
    void answer(String tag, Socket client) throws IOException;
  }

  ThrottlingProxy(int serverPort, String limitedCommand, String rejection) throws IOException {
    this(
        serverPort,
        limitedCommand,
        (tag, client) ->
            client.getOutputStream().write((tag + rejection + "\r\n").getBytes(ISO_8859_1)));
  }

  ThrottlingProxy(int serverPort, String limitedCommand, Rejection rejection) throws IOException {
    this.limitedCommand = limitedCommand;
    this.rejection = rejection;
    LossyRelay.inBackground(
        () -> {
          while (!listener.isClosed()) {
            Socket client = listener.accept();
            LossyRelay.inBackground(() -> relay(client, serverPort));
          }
        });
  }

  int port() {
    return listener.getLocalPort();
  }

  private void relay(Socket client, int serverPort) throws IOException {
    try (client;
        var server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
      LossyRelay.inBackground(
          () -> {
            server.getInputStream().transferTo(client.getOutputStream());
            client.shutdownOutput();
          });
      var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
      for (String line; (line = lines.readLine()) != null; ) {
        if (line.contains(limitedCommand) && quota.decrementAndGet() < 0) {
          rejection.answer(line.substring(0, line.indexOf(' ') + 1), client);
        } else {
          server.getOutputStream().write((line + "\r\n").getBytes(ISO_8859_1));
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
