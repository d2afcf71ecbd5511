package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Confirms that an unpaid order was cancelled. */
@Component
class CancellationEmail implements EmailKind {

  @Override
  public String name() {
    return "cancellation";
  }

  @Override
  public String eventType() {
    return "id.kabar.OrderCancelled.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return Map.of("cancelledAt", event.reportedTimeIfValid("cancelledAt"));
  }

  @Override
  public String example() {
    return """
    {"occurredAt": "2026-11-30T10:15:30Z"}
    """;
  }
}
