package id.kabar.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.coyote.AbstractProtocol;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The service as its clients see it, and its database as a test sees it. */
@TestComponent
public class Shop implements AutoCloseable {

  public static final String ORDER =
      """
      {"customerEmail": "ani@example.com", "totalAmount": 15000000}
      """;

  /** The header of {@link WholeService}'s operator. */
  public static String[] operator() {
    return new String[] {
      "Authorization", "Basic " + HttpHeaders.encodeBasicAuth("operator", "secret", UTF_8)
    };
  }

  private static final JsonMapper JSON = JsonMapper.shared();

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(30))
          .build();

  private final Environment environment;
  private final Database database;
  private final HikariDataSource connections = new HikariDataSource();

  Shop(Environment environment, Database ordersDatabase) {
    this.environment = environment;
    this.database = ordersDatabase;
    connections.setJdbcUrl(database.jdbcUrl());
    connections.setUsername(database.user());
    connections.setPassword(database.password());
    connections.setMaximumPoolSize(2);
    connections.setMinimumIdle(0);
  }

  /** Starts another service of its own, on this database. */
  static ConfigurableApplicationContext start(Database database) {
    return SpringApplication.run(
        OrderServiceApplication.class,
        "--server.port=0",
        "--management.server.port=0",
        "--spring.datasource.url=" + database.jdbcUrl(),
        "--spring.datasource.username=" + database.user(),
        "--spring.datasource.password=" + database.password());
  }

  /** How a service's clients are connected, and how long it waits for them. */
  static AbstractProtocol<?> protocol(ServletWebServerApplicationContext service) {
    TomcatWebServer server = (TomcatWebServer) service.getWebServer();
    return (AbstractProtocol<?>) server.getTomcat().getConnector().getProtocolHandler();
  }

  /** A response, with its body as text and, if it is JSON, as a tree. */
  public record Response(int status, Map<String, List<String>> headers, String body) {

    public JsonNode json() {
      return JSON.readTree(body);
    }

    /** A field of the JSON; of one further inside, the names with a slash between them. */
    public String text(String field) {
      return json().at("/" + field).asString("");
    }

    public Optional<String> header(String name) {
      return headers.entrySet().stream()
          .filter(h -> h.getKey().equalsIgnoreCase(name))
          .map(h -> h.getValue().getFirst())
          .findFirst();
    }

    public String type() {
      return text("type").replace("https://kabar.id/problems/", "");
    }

    public List<String> fieldsAtFault() {
      return json().path("errors").valueStream().map(e -> e.get("field").stringValue()).toList();
    }
  }

  public int port() {
    return environment.getRequiredProperty("local.server.port", Integer.class);
  }

  public Database database() {
    return database;
  }

  /** Looks into the database, beside the service's own pool. */
  public JdbcTemplate sql() {
    return new JdbcTemplate(connections);
  }

  public String placeOrder() {
    return placeOrder("ani@example.com");
  }

  public String placeOrder(String email) {
    String body =
        JSON.writeValueAsString(Map.of("customerEmail", email, "totalAmount", 15_000_000));
    Response placed = post("/orders", body);
    if (placed.status() != 201) {
      throw new AssertionError("The order was not placed: " + placed);
    }
    return placed.text("id");
  }

  public Response pay(String id, String... headers) {
    return post("/orders/" + id + "/pay", "", headers);
  }

  public Response cancel(String id, String... headers) {
    return post("/orders/" + id + "/cancel", "", headers);
  }

  public Response post(String path, String body, String... headers) {
    HttpRequest.Builder request = request(port(), path).POST(BodyPublishers.ofString(body));
    if (!body.isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  /** Single quotes stand for double quotes, and the values for {@code %s}. */
  @SuppressWarnings("AnnotateFormatMethod")
  public Response report(String path, String body, Object... values) {
    return post(path, body.formatted(values).replace('\'', '"'));
  }

  /** A field of each of the order's events in the outbox, oldest first. */
  public List<String> inOutbox(String order, String field) {
    return sql()
        .queryForList(
            "select payload ->> ? from outbox_event where aggregate_id = ? order by position",
            String.class,
            field,
            order);
  }

  public Response get(String path, String... headers) {
    HttpRequest.Builder request = request(port(), path).GET();
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  public Response manage(String path) {
    int port = environment.getRequiredProperty("local.management.port", Integer.class);
    return send(request(port, path).GET());
  }

  public HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path))
        .timeout(Duration.ofSeconds(40));
  }

  public Response send(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      return new Response(response.statusCode(), response.headers().map(), response.body());
    } catch (IOException e) {
      throw new AssertionError("No response", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("Interrupted", e);
    }
  }

  /** The responses to this many concurrent requests. */
  public static List<Response> atOnce(int clients, Callable<Response> request) throws Exception {
    List<Response> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Response> response : threads.invokeAll(Collections.nCopies(clients, request))) {
        responses.add(response.get());
      }
    }
    return responses;
  }

  public String statusOf(String id) {
    return sql().queryForObject("select status from orders where id = ?::uuid", String.class, id);
  }

  /** Of the only event of this order. */
  public String payloadOf(String id) {
    return sql()
        .queryForObject(
            "select payload::text from outbox_event where aggregate_id = ?", String.class, id);
  }

  public int eventsOf(String id) {
    return sql()
        .queryForObject(
            "select count(*) from outbox_event where aggregate_id = ?", Integer.class, id);
  }

  /** Returns when a statement that begins like this waits for a lock. */
  public void awaitLockWait(String statement) {
    String waits =
        """
        select exists (
          select from pg_stat_activity where wait_event_type = 'Lock' and starts_with(query, ?))
        """;
    await("a lock wait of: " + statement)
        .until(() -> sql().queryForObject(waits, Boolean.class, statement));
  }

  @Override
  public void close() {
    connections.close();
  }
}
