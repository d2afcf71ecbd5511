package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Sends the tracking details of a parcel whose shipping notice had none. */
@Component
class TrackingEmail implements EmailKind {

  private final ShipmentEmail shipment = new ShipmentEmail();

  @Override
  public String name() {
    return "tracking";
  }

  @Override
  public String eventType() {
    return "id.kabar.OrderTrackingAdded.v1";
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return shipment.variables(event);
  }

  @Override
  public String example() {
    return shipment.example();
  }
}
