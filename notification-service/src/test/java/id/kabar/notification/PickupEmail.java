package id.kabar.notification;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import java.util.Map;
import org.springframework.stereotype.Component;

/** The example in docs/guides/add-a-kind-of-email.md, found by component scanning in all tests. */
@Component
class PickupEmail implements EmailKind {

  @Override
  public String name() {
    return "pickup";
  }

  @Override
  public String eventType() {
    return "com.example.OrderReadyForPickup.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return Map.of("store", event.text("store"), "pickUpBy", event.time("pickUpBy"));
  }

  @Override
  public String example() {
    return "{\"store\": \"Bandung\", \"pickUpBy\": \"2026-12-07T10:00:00Z\"}";
  }
}
