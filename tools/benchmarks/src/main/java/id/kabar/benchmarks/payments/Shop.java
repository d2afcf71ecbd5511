package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.CpuTime;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.commons.io.file.PathUtils;

/**
 * A running system that takes orders over HTTP and sends an email for each payment.
 *
 * @param processes named by their role, which replicas share
 */
record Shop(
    Variant variant,
    URI orders,
    ServiceClient provider,
    PostgresServer postgres,
    List<ServerProcess> processes,
    Path folder)
    implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String SENT =
      "select order_id, sent_at from processed_event where sent_at >= ?";

  /**
   * The orders that were paid in a period, all of them mailed.
   *
   * @param perSecond from the start of the period to the last email
   * @param recordedPerSecond from the first payment to the last
   */
  record Mailed(int orders, double perSecond, double recordedPerSecond, Latencies latencies) {}

  boolean hasPaymentsRoute() {
    return ServiceClient.of(orders).call("POST", "/payments", Map.of()).status() != 404;
  }

  void delayProvider(int millis) {
    Object faults = millis == 0 ? List.of() : Map.of("mode", "delay", "delayMillis", millis);
    provider.call("PUT", "/__admin/faults", faults).orFail();
  }

  void clearEmails() {
    provider.call("DELETE", "/__admin/inbox", null).orFail();
  }

  int emails() {
    return provider.get("/__admin/inbox?countsOnly=true").required("accepted").asInt();
  }

  void awaitEmails(int count) {
    await(count + " emails", () -> emails() >= count);
  }

  /** Reconciliation runs some seconds behind, and its cost belongs to the same orders. */
  void awaitReconciled() {
    if (variant == Variant.KABAR || variant == Variant.BEFORE) {
      Instant now = Instant.now();
      String sql =
          """
          select 'done', succeeded_at from reconciliation
          where succeeded_at >= ? and not exists (select from expected_event where pending)
          """;
      await("reconciliation", () -> !times("notifications", sql, now).isEmpty());
    }
  }

  Map<String, Double> cpuSeconds() {
    Map<String, Double> seconds = new LinkedHashMap<>();
    processes.forEach(each -> seconds.merge(each.name(), CpuTime.of(List.of(each)), Double::sum));
    return seconds;
  }

  /** By role, and in total. */
  Map<String, Double> cpuSecondsSince(Map<String, Double> before) {
    Map<String, Double> seconds = cpuSeconds();
    before.forEach((role, earlier) -> seconds.merge(role, -earlier, Double::sum));
    seconds.put("total", seconds.values().stream().mapToDouble(Double::doubleValue).sum());
    return seconds;
  }

  /** Returns when the provider accepted each of so many emails; fails if it accepted more. */
  Collection<Instant> awaitAcceptedSince(Instant start, int count) {
    awaitEmails(count);
    Map<String, Instant> sent = new HashMap<>();
    await(
        count + " results",
        () -> {
          sent.putAll(times("notifications", SENT, start));
          return sent.size() >= count;
        });
    if (emails() != count) {
      throw new IllegalStateException("%s emails for %s events".formatted(emails(), count));
    }
    return sent.values();
  }

  /** Scans whole tables, so call it outside the measured period. */
  Mailed awaitMailedSince(Instant start) {
    Map<String, Instant> paid = new HashMap<>();
    Map<String, Instant> sent = new HashMap<>();
    await(
        "exactly one email per payment",
        () -> {
          // A request that outlasts the load would otherwise have its email in the next period.
          int paidAtLastPoll = paid.size();
          paid.putAll(times("orders", "select id, paid_at from orders where paid_at >= ?", start));
          sent.putAll(times("notifications", SENT, start));
          return paid.size() == paidAtLastPoll
              && sent.keySet().containsAll(paid.keySet())
              && emails() == sent.size();
        });
    if (paid.isEmpty()) {
      throw new IllegalStateException("No order was paid; increase --steady or the warm-up");
    }
    Duration took = Duration.between(start, Collections.max(sent.values()));
    Duration recording =
        Duration.between(Collections.min(paid.values()), Collections.max(paid.values()));
    return new Mailed(
        paid.size(),
        paid.size() * 1e3 / took.toMillis(),
        (paid.size() - 1) * 1e3 / recording.toMillis(),
        latencies(paid, sent));
  }

  /** From the given time of each order number to its email; all must have been mailed. */
  Latencies latenciesSince(Instant start, Map<String, Instant> byOrderNumber) {
    Map<String, Instant> byId = new HashMap<>();
    query(
        "orders",
        "select id, order_number from orders where paid_at >= ?",
        start,
        row ->
            byId.put(
                row.getString(1), Objects.requireNonNull(byOrderNumber.get(row.getString(2)))));
    return latencies(byId, times("notifications", SENT, start));
  }

  private static Latencies latencies(Map<String, Instant> from, Map<String, Instant> sent) {
    return new Latencies(
        from.entrySet().stream()
            .map(order -> Duration.between(order.getValue(), sent.get(order.getKey())))
            .mapToDouble(latency -> latency.toNanos() / 1e6)
            .toArray());
  }

  private Map<String, Instant> times(String database, String sql, Instant since) {
    Map<String, Instant> times = new HashMap<>();
    query(
        database, sql, since, row -> times.put(row.getString(1), row.getTimestamp(2).toInstant()));
    return times;
  }

  private interface RowHandler {
    void handle(ResultSet row) throws SQLException;
  }

  private void query(String database, String sql, Instant since, RowHandler handler) {
    try (Connection connection = postgres.connect(database);
        PreparedStatement query = connection.prepareStatement(sql)) {
      query.setTimestamp(1, Timestamp.from(since));
      ResultSet rows = query.executeQuery();
      while (rows.next()) {
        handler.handle(rows);
      }
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to query " + database, e);
    }
  }

  static void await(String what, BooleanSupplier condition) {
    if (!Polling.until(TIMEOUT, Duration.ofMillis(500), condition)) {
      throw new IllegalStateException("Timed out waiting for " + what);
    }
  }

  /** Keeps the logs. */
  @Override
  public void close() throws IOException {
    processes.reversed().forEach(ServerProcess::stop);
    PathUtils.delete(folder.resolve("data"));
  }
}
