package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.status.OrderRecords;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class OrderStepsTest {

  @Test
  void showsChangesAndTheShopsOwnTimes() {
    Order order =
        JsonMapper.shared()
            .readValue(
                """
   {"totalAmount": 1500, "currency": "EUR", "createdAt": "2026-12-03T00:00:00Z"}
   """,
                Order.class);
    OrderActivity activity =
        JsonMapper.shared()
            .readValue(
                """
   {"events": [{"type": "id.kabar.OrderPaid.v1", "occurredAt": "2026-12-05T00:00:00Z", "data": {"paidAt": "2026-12-01T00:00:00Z"}}],
    "changes": [{"type": "REVISED", "previousAmount": 1000, "totalAmount": 1500, "recordedAt": "2026-12-04T00:00:00Z"},
                {"type": "CANCELLED", "previousAmount": 1500, "totalAmount": 1500, "recordedAt": "2026-12-07T00:00:00Z", "reportedAt": "2026-12-06T00:00:00Z"}]}
   """,
                OrderActivity.class);

    assertThat(
            Timeline.of(
                order,
                activity,
                mock(OrderRecords.class),
                mock(EmailOrigins.class),
                List.of(),
                true))
        .map(step -> step.at() + " " + step.plain())
        .containsExactly(
            "2026-12-01T00:00:00Z Order placed",
            "2026-12-01T00:00:00Z Order paid",
            "2026-12-04T00:00:00Z Order changed from €10.00 to €15.00",
            "2026-12-06T00:00:00Z Order cancelled");
  }
}
