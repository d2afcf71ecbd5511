package id.kabar.operatorcli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import id.kabar.operatorcli.deployment.BackupStatus;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A deployment whose services are one HTTP server in this JVM, which records their requests. */
public final class FakeDeployment implements AutoCloseable {

  /** The response that is sent with HTTP 404. */
  public static final String NOT_FOUND = "{\"status\": 404}";

  /** The response that is sent with HTTP 400. */
  public static final String BAD_REQUEST = "{\"status\": 400}";

  /** The response that is sent with HTTP 504. */
  public static final String GATEWAY_TIMEOUT = "{\"status\": 504}";

  /** This response has the status 502. */
  public static final String PROXY_PAGE = "<h1>Bad\u001b[2J Gateway</h1>\r\n  ./kabar down\n";

  /** Closes the connection instead of responding. */
  public static final String NO_RESPONSE = "no response";

  private static final Map<String, Integer> STATUSES =
      Map.of(PROXY_PAGE, 502, NOT_FOUND, 404, BAD_REQUEST, 400, GATEWAY_TIMEOUT, 504);

  private final HttpServer server;
  private final Map<String, String> headers = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /** Returns the same response to every request. */
  public FakeDeployment(String response) throws IOException {
    this(_ -> response);
  }

  /** Returns the response that the function gives for a request such as {@code GET /provider}. */
  public FakeDeployment(UnaryOperator<String> responses) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> respond(exchange, responses));
    server.start();
  }

  /** Sets a header of all later responses. */
  public void setHeader(String name, String value) {
    headers.put(name, value);
  }

  public CommandRun kabar(String... words) {
    return CommandRun.kabar(Map.of(), _ -> client(), words);
  }

  /** Runs a command as in a server folder with these backups. */
  public CommandRun kabar(BackupStatus backups, String... words) {
    Deployment oneServer =
        new Deployment() {
          @Override
          public ServiceClient operator(OperatorApi service) {
            return client();
          }

          @Override
          public Optional<BackupStatus> backups() {
            return Optional.of(backups);
          }
        };
    return CommandRun.kabar(Map.of(), oneServer, words);
  }

  public ServiceClient client() {
    return ServiceClient.of(URI.create("http://localhost:" + server.getAddress().getPort()));
  }

  public List<String> requests() {
    return requests;
  }

  private void respond(HttpExchange exchange, UnaryOperator<String> responses) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String request =
          "%s %s %s".formatted(exchange.getRequestMethod(), exchange.getRequestURI(), body).strip();
      requests.add(request);
      String response = responses.apply(request);
      if (response.equals(NO_RESPONSE)) {
        return;
      }
      boolean search = request.startsWith("GET /orders?") || request.startsWith("GET /search?");
      byte[] bytes = (search ? withMoreFields(response) : response).getBytes(UTF_8);
      headers.forEach(exchange.getResponseHeaders()::set);
      exchange.sendResponseHeaders(STATUSES.getOrDefault(response, 200), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  /** The lists of a search are complete unless the test says otherwise. */
  private static String withMoreFields(String response) {
    ObjectNode found = JsonMapper.shared().readTree(response).asObject();
    Stream.of("more", "moreOrders", "moreEmails", "moreRejectedReports", "moreOtherDomains")
        .forEach(field -> found.putIfAbsent(field, found.booleanNode(false)));
    return found.toString();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
