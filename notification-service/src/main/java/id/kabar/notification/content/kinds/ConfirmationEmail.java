package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Confirms an order that the customer pays later, with the shop's payment instructions. */
@Component
class ConfirmationEmail implements EmailKind {

  @Override
  public String name() {
    return "confirmation";
  }

  @Override
  public String eventType() {
    return "id.kabar.OrderConfirmed.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return Map.of("orderedAt", event.reportedTimeIfValid("orderedAt"));
  }

  @Override
  public String example() {
    return """
    {"occurredAt": "2026-11-30T10:15:30Z"}
    """;
  }
}
