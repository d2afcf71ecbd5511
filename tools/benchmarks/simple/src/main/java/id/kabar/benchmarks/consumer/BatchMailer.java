package id.kabar.benchmarks.consumer;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/**
 * Looks a batch up with one query, sends its new emails concurrently, and records them with one
 * commit. After a crash it relies on the provider's idempotency keys.
 */
@Component
class BatchMailer {

  /** The default of notification-service. */
  private static final int IN_FLIGHT = 64;

  record Paid(UUID eventId, UUID orderId, String customerEmail, long totalAmount) {}

  private final SimpleAsyncTaskExecutor calls = new SimpleAsyncTaskExecutor();
  private final RestClient provider;
  private final JdbcTemplate jdbc;
  private final JsonMapper json;

  BatchMailer(
      RestClient.Builder http,
      JdbcTemplate jdbc,
      JsonMapper json,
      @Value("${PROVIDER}") String provider) {
    // The same client as in notification-service.
    var client =
        ClientHttpRequestFactoryBuilder.httpComponents()
            .withConnectionManagerCustomizer(
                pool -> pool.setMaxConnTotal(IN_FLIGHT).setMaxConnPerRoute(IN_FLIGHT))
            .build();
    this.provider = http.baseUrl(provider).requestFactory(client).build();
    this.jdbc = jdbc;
    this.json = json;
    calls.setVirtualThreads(true);
    calls.setConcurrencyLimit(IN_FLIGHT);
  }

  @KafkaListener(topics = "${TOPIC}", batch = "true")
  void paid(List<String> payloads) {
    List<Paid> events = payloads.stream().map(each -> json.readValue(each, Paid.class)).toList();
    Object ids = events.stream().map(Paid::eventId).toArray(UUID[]::new);
    Set<UUID> processed =
        Set.copyOf(
            jdbc.query(
                "select event_id from processed_event where event_id = any (?)",
                (row, _) -> row.getObject(1, UUID.class),
                ids));
    List<CompletableFuture<Object[]>> rows = new ArrayList<>();
    for (Paid event : events) {
      if (!processed.contains(event.eventId())) {
        rows.add(calls.submitCompletable(() -> send(event)));
      }
    }
    jdbc.batchUpdate(
        "insert into processed_event values (?, ?, ?) on conflict do nothing",
        rows.stream().map(CompletableFuture::join).toList());
  }

  private Object[] send(Paid event) {
    provider
        .post()
        .uri("/v1/messages")
        .header("Idempotency-Key", event.eventId().toString())
        .contentType(MediaType.APPLICATION_JSON)
        .body(
            json.writeValueAsBytes(
                Map.of(
                    "to", event.customerEmail(),
                    "subject", "Order %s is paid".formatted(event.orderId()),
                    "text", "We have received %d.".formatted(event.totalAmount()))))
        .retrieve()
        .body(String.class);
    return new Object[] {event.eventId(), event.orderId(), Timestamp.from(Instant.now())};
  }
}
