package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.event.EventTypes;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Confirms a payment. */
@Component
public class ReceiptEmail implements EmailKind {

  @Override
  public String name() {
    return "receipt";
  }

  @Override
  public String eventType() {
    return EventTypes.RECEIPT;
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return Map.of("paidAt", event.time("paidAt"));
  }

  @Override
  public String example() {
    return """
    {"paidAt": "2026-11-30T10:15:30Z"}
    """;
  }
}
