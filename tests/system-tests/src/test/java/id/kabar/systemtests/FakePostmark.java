package id.kabar.systemtests;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Postmark's send and search on loopback. Every request is a new email. The search finds only every
 * second email, so that a test needs both the search and the webhook.
 */
final class FakePostmark implements AutoCloseable {

  /** An accepted email. */
  record Message(int number, String eventId) {

    boolean isSearchable() {
      return number % 2 == 0;
    }

    /** Has the fields of a send response, a search result and a delivery report. */
    Map<String, Object> json() {
      return Map.of(
          "MessageID",
          "m-" + number,
          "Metadata",
          Map.of("kabar_event_id", eventId),
          "RecordType",
          "Delivery",
          "DeliveredAt",
          Instant.now().toString());
    }
  }

  private final HttpServer server;
  private final List<Message> accepted = new CopyOnWriteArrayList<>();
  private volatile int responseLimit = Integer.MAX_VALUE;

  FakePostmark() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    server.createContext("/email", this::send);
    server.createContext("/messages/outbound", this::search);
    server.createContext(
        "/message-streams",
        it -> respond(it, Map.of("MessageStreams", List.of(Map.of("ID", "outbound")))));
    server.start(); // with one thread, which numbers the emails
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Emails beyond this count are accepted, but their requests get no response. */
  void respondToFirst(int count) {
    responseLimit = count;
  }

  List<Message> accepted() {
    return List.copyOf(accepted);
  }

  private void send(HttpExchange exchange) throws IOException {
    JsonNode email = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
    Message message =
        new Message(accepted.size(), email.requiredAt("/Metadata/kabar_event_id").asString());
    accepted.add(message);
    if (message.number() < responseLimit) {
      respond(exchange, message.json());
    }
  }

  private void search(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    var found =
        accepted.stream()
            .filter(
                each ->
                    each.isSearchable()
                        && query.contains("metadata_kabar_event_id=" + each.eventId()))
            .map(Message::json)
            .toList();
    respond(exchange, Map.of("TotalCount", found.size(), "Messages", found));
  }

  private static void respond(HttpExchange exchange, Object body) throws IOException {
    try (exchange) {
      byte[] bytes = JsonMapper.shared().writeValueAsBytes(body);
      exchange.sendResponseHeaders(200, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
