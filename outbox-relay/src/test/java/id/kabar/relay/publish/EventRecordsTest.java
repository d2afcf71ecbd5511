package id.kabar.relay.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import id.kabar.relay.Settings;
import id.kabar.relay.outbox.Claim.Event;
import id.kabar.relay.publish.EventRecords.UnpublishableEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventRecordsTest {

  private static final UUID ID = UUID.fromString("01930000-0000-7000-8000-000000000001");

  private final EventRecords records =
      new EventRecords(Settings.of("routes.OrderPaid=order.paid"), topic -> null);

  @Test
  void bareRowBecomesACompleteCloudEvent() throws UnpublishableEvent {
    Map<String, String> headers = new HashMap<>();
    records
        .record(event("{}"))
        .headers()
        .forEach(header -> headers.put(header.key(), new String(header.value(), UTF_8)));

    assertThat(headers)
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "ce_specversion", "1.0",
                "ce_id", ID.toString(),
                "ce_type", "OrderPaid",
                "ce_source", "/Order",
                "ce_subject", "order-1",
                "ce_time", "2026-11-30T10:15:30.123456Z",
                "content-type", "application/json"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "\"text\"", "null", "{\"a\":1}", "{\"a\":{}}", "{\"a\":null}"})
  void headersThatAreNoFlatTextsParkTheEvent(String headers) {
    Failure failure =
        catchThrowableOfType(UnpublishableEvent.class, () -> records.record(event(headers)))
            .failure();

    assertThat(failure.kind()).isEqualTo(Failure.Kind.PARK);
    assertThat(failure.reason()).startsWith("headers");
  }

  private static Event event(String headers) {
    Instant created = Instant.parse("2026-11-30T10:15:30.123456Z");
    return new Event(
        1, 1, ID, "Order", "order-1", "OrderPaid", new byte[0], headers, created, "(0,1)");
  }
}
