package id.kabar.notification;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/** An event feed with pages of three events, whose entries and failures the test sets. */
public final class GivenFeed implements AutoCloseable {

  private static final long FIRST_POSITION = Long.MAX_VALUE / 2;

  private final HttpServer server;
  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  public volatile boolean forbidden;
  public volatile boolean shopOutboxFails;

  /** The error with which order-service's database rejects requests for the feed, if any. */
  public volatile String databaseError;

  /** The period of entries that were deleted unread, if any. */
  public volatile Map<String, Instant> expired;

  /** An event. Its payload is null if the order no longer exists. */
  public static final class Entry {
    public final UUID id = UUID.randomUUID();
    public final UUID order = UUID.randomUUID();
    public volatile Instant occurredAt = Instant.now();
    public volatile String type = "id.kabar.OrderPaid.v1";
    public volatile boolean rebuildFails;
    public volatile String state = "PUBLISHED";
    public volatile String payload = OrderPaidRecords.json(id, order);

    public Map<String, String> headers() {
      return Map.of("ce_type", type, "ce_time", occurredAt.toString());
    }

    private Map<String, Object> json() {
      return Map.of(
          "eventId", id, "orderId", order, "type", type, "occurredAt", occurredAt, "state", state);
    }
  }

  public GivenFeed() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/events",
            this::respond);
    server.createContext("/corrected-orders", this::respond);
    server.createContext("/shop-outbox", this::respond);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public Entry add(Consumer<Entry> setUp) {
    Entry entry = new Entry();
    setUp.accept(entry);
    entries.add(entry);
    return entry;
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      if (entries.stream().anyMatch(each -> each.rebuildFails && path.endsWith("/" + each.id))
          || (shopOutboxFails && path.equals("/shop-outbox"))) {
        exchange.sendResponseHeaders(500, -1);
        return;
      }
      String error = path.startsWith("/events") ? databaseError : null;
      if (error != null) {
        exchange.sendResponseHeaders(500, 0);
        JsonMapper.shared().writeValue(exchange.getResponseBody(), Map.of("databaseError", error));
        return;
      }
      Map<String, ?> body = body(exchange.getRequestURI().toString());
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      boolean refused = forbidden && !path.equals("/corrected-orders");
      exchange.sendResponseHeaders(refused ? 403 : body.isEmpty() ? 404 : 200, 0);
      exchange.getResponseBody().write(JsonMapper.shared().writeValueAsBytes(body));
    }
  }

  private Map<String, ?> body(String uri) {
    if (uri.startsWith("/corrected-orders")) {
      return Map.of("orderIds", List.of(), "nextCursor", new UUID(0, 0));
    }
    if (uri.startsWith("/shop-outbox")) {
      return Map.of(
          "enabled",
          false,
          "waiting",
          0,
          "late",
          false,
          "failed",
          0,
          "rows",
          List.of(),
          "failingTasks",
          List.of());
    }
    if (uri.contains("after=")) {
      long read = Math.max(0, Long.parseLong(uri.replaceFirst(".*after=", "")) - FIRST_POSITION);
      List<?> page = entries.stream().skip(read).limit(3).map(Entry::json).toList();
      var body =
          new HashMap<String, Object>(
              Map.of(
                  "events",
                  page,
                  "next",
                  FIRST_POSITION + read + page.size(),
                  "hasMore",
                  page.size() == 3));
      body.put("expired", expired);
      return body;
    }
    List<Entry> named = entries.stream().filter(each -> uri.contains(each.id.toString())).toList();
    if (uri.contains("/states")) {
      return Map.of("events", named.stream().map(Entry::json).toList());
    }
    Entry entry = named.getFirst();
    return entry.payload == null
        ? Map.of()
        : Map.of("value", entry.payload, "headers", entry.headers());
  }
}
