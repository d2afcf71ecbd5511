package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.notification.event.EventTypes;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** History and resend do not describe a lost event as pending. */
@Tag("slow")
@Tag("sql")
class LostEventHistoryIT extends RunningService {

  @Test
  void showsAMissingEventAsMissing() {
    UUID order = ORDERS.order(Instant.now());
    // It stays missing, because this order-service has no feed to recover it from.
    jdbc.sql(
            """
            insert into expected_event (event_id, order_id, type, occurred_at, status)
            values (gen_random_uuid(), ?, ?, now(), 'MISSING')
            """)
        .params(order, EventTypes.RECEIPT)
        .update();

    JsonNode history = get("/orders/" + order);

    assertThat(history.at("/emails/0/state").asString()).isEqualTo("MISSING");
    assertThat(history.required("verdict").asString()).contains("was lost");
    assertThat(
            post("/orders/" + order + "/emails", "{\"reason\": \"no receipt\"}").expect(409).text())
        .contains("event-missing");
  }
}
