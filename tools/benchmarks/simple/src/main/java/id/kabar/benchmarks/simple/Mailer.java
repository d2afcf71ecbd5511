package id.kabar.benchmarks.simple;

import java.time.Instant;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/** Sends an email for each event it has not seen, before it takes the partition's next. */
@Component
class Mailer {

  private final RestClient provider;
  private final ProcessedEvents processed;
  private final JsonMapper json;

  Mailer(
      RestClient.Builder http,
      ProcessedEvents processed,
      JsonMapper json,
      @Value("${PROVIDER}") String provider) {
    this.provider = http.baseUrl(provider).build();
    this.processed = processed;
    this.json = json;
  }

  @KafkaListener(topics = "${TOPIC}")
  void paid(String payload) {
    OrderController.OrderView order = json.readValue(payload, OrderController.OrderView.class);
    if (processed.existsById(order.id())) {
      return;
    }
    provider
        .post()
        .uri("/v1/messages")
        .header("Idempotency-Key", order.id().toString())
        .contentType(MediaType.APPLICATION_JSON)
        .body(
            Map.of(
                "to", order.customerEmail(),
                "subject", "Your order is paid",
                "text", "We have received %d for it.".formatted(order.totalAmount())))
        .retrieve()
        .toBodilessEntity();
    ProcessedEvent event = new ProcessedEvent();
    event.orderId = order.id();
    event.sentAt = Instant.now();
    processed.save(event);
  }
}
