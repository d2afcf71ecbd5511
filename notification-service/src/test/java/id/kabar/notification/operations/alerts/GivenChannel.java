package id.kabar.notification.operations.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.slack.api.SlackConfig;
import com.slack.api.util.json.GsonFactory;
import com.slack.api.webhook.Payload;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An incoming webhook that reads each request with Slack's SDK, and rejects unknown fields. */
final class GivenChannel implements AutoCloseable {

  static final String SECRET = "s3cr3tT0ken";

  final List<String> messages = new CopyOnWriteArrayList<>();
  final AtomicInteger requests = new AtomicInteger();

  private final HttpServer server;
  private volatile int status = 200;

  GivenChannel() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/services/" + SECRET, this::receive);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/services/" + SECRET;
  }

  /** An error has a body that quotes the URL; HTTP 429 requests a pause of two minutes. */
  void respondsWith(int status) {
    this.status = status;
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.incrementAndGet();
      SlackConfig strict = new SlackConfig();
      strict.setFailOnUnknownProperties(true);
      Payload payload =
          GsonFactory.createSnakeCase(strict)
              .fromJson(new String(exchange.getRequestBody().readAllBytes(), UTF_8), Payload.class);
      boolean json =
          "application/json".equals(exchange.getRequestHeaders().getFirst("Content-Type"));
      int result = json ? status : 415;
      if (result == 200) {
        messages.add(payload.getText());
      } else if (result == 429) {
        exchange.getResponseHeaders().add("Retry-After", "120");
      }
      byte[] body = (result == 200 ? "ok" : "Cannot POST " + url()).getBytes(UTF_8);
      exchange.sendResponseHeaders(result, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
