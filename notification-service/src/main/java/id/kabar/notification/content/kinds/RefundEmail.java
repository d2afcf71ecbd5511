package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.Money;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Confirms a full or partial refund. */
@Component
class RefundEmail implements EmailKind {

  @Override
  public String name() {
    return "refund";
  }

  @Override
  public String eventType() {
    return "id.kabar.OrderRefunded.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    Money refund = event.money("amount");
    Money total = event.has("refundedAmount") ? event.money("refundedAmount") : refund;
    Money due = event.has("revisedAmount") ? event.money("revisedAmount") : event.total();
    List<Map<String, Object>> items = ItemVariables.ofDetails(event);
    return Map.of(
        "refundedAt",
        event.reportedTime("refundedAt"),
        "refundAmount",
        refund,
        "totalRefunded",
        total,
        "hasEarlierRefunds",
        !total.equals(refund),
        "revisedAmount",
        due.equals(event.total()) ? "" : due,
        "fullyRefunded",
        total.minorUnits() >= due.minorUnits(),
        "reference",
        event.text("reference"),
        "reason",
        event.text("reason"),
        "refundItems",
        items,
        "hasRefundItems",
        !items.isEmpty());
  }

  @Override
  public String example() {
    return """
    {"occurredAt": "2026-12-04T03:20:00Z", "reference": "RF-0007", "amount": 4000000,
     "reason": "The mug arrived damaged",
     "details": {"items": [{"name": "Ceramic mug", "quantity": 1, "unitAmount": 4000000}]}}
    """;
  }
}
