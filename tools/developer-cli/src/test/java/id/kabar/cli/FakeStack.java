package id.kabar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A stack whose services are this JVM: it records their requests. Of those that may run more than
 * once the first is down, and the second is still starting.
 */
final class FakeStack implements AutoCloseable {

  private final Path data;
  private final HttpServer server;
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** Returns the same response to every request. */
  FakeStack(Path data, String response) throws IOException {
    this(data, _ -> response);
  }

  /**
   * @param responses to requests like {@code GET /provider}
   */
  FakeStack(Path data, UnaryOperator<String> responses) throws IOException {
    this.data = data;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> respond(exchange, responses));
    server.createContext(
        "/actuator/health",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, -1);
          }
        });
    server.start();
    OsProcess self = OsProcess.find(ProcessHandle.current().pid()).orElseThrow();
    Files.writeString(data.resolve("operator-password"), "secret");
    String running = "\"pid\":%s,\"birth\":\"%s\"".formatted(self.pid(), self.birth());
    int port = server.getAddress().getPort();
    Files.writeString(
        data.resolve("stack.json"),
        Stream.of(
                instance("email-stub", 1, port, running),
                instance("order-service", 1, port, running),
                instance("outbox-relay", 1, Ports.free(), "\"pid\":null"),
                instance("outbox-relay", 2, Ports.free(), running),
                instance("outbox-relay", 3, port, running),
                instance("notification-service", 1, Ports.free(), "\"pid\":null"),
                instance("notification-service", 2, Ports.free(), running),
                instance("notification-service", 3, port, running))
            .collect(joining(",", "{\"processes\":[", "]}")));
  }

  private static String instance(String service, int number, int port, String process) {
    return "{\"service\":\"%s\",\"number\":%s,\"ports\":[%s],%s}"
        .formatted(service, number, port, process);
  }

  /** A command on this stack, whatever else runs on the machine. */
  CommandRun kabar(String... words) {
    List<String> here = new ArrayList<>(List.of(words));
    here.add("--on=local");
    return CommandRun.kabar(data, 0, here.toArray(String[]::new));
  }

  /** All requests. Except at the email stub, only the operator's are accepted. */
  List<String> requests() {
    return requests;
  }

  private void respond(HttpExchange exchange, UnaryOperator<String> responses) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String path = exchange.getRequestURI().toString();
      String request = "%s %s %s".formatted(exchange.getRequestMethod(), path, body).strip();
      requests.add(request);
      // operator:secret
      boolean known =
          path.startsWith("/__admin/")
              || "Basic b3BlcmF0b3I6c2VjcmV0"
                  .equals(exchange.getRequestHeaders().getFirst("Authorization"));
      byte[] bytes = responses.apply(request).getBytes(UTF_8);
      exchange.sendResponseHeaders(known ? 200 : 401, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
