package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Announces a shipment, with its tracking link. */
@Component
class ShipmentEmail implements EmailKind {

  @Override
  public String name() {
    return "shipment";
  }

  @Override
  public String eventType() {
    return "id.kabar.OrderShipped.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    List<Map<String, Object>> items = ItemVariables.ofDetails(event);
    return Map.of(
        "shippedAt",
        event.reportedTime("shippedAt"),
        "reference",
        event.text("reference"),
        "carrier",
        event.text("carrier"),
        "trackingNumber",
        event.text("trackingNumber"),
        "trackingUrl",
        event.url("trackingUrl"),
        "shipmentItems",
        items,
        "hasShipmentItems",
        !items.isEmpty());
  }

  @Override
  public String example() {
    return """
    {"occurredAt": "2026-12-01T02:30:00Z", "reference": "SH-0031", "carrier": "JNE",
     "trackingNumber": "CGK0123456789", "trackingUrl": "https://tracking.example/CGK0123456789",
     "details": {"items": [{"name": "Gayo coffee, 250 g", "quantity": 2}]}}
    """;
  }
}
