package id.kabar.notification.orderservice;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import tools.jackson.databind.json.JsonMapper;

/** What remains of an event after its customer's erasure. */
public final class ErasedPayload {

  private ErasedPayload() {}

  /** Keeps the fields that are not personal; of a payload without a valid address, nothing. */
  public static byte[] of(byte[] payload) {
    StoredEvent event = StoredEvent.of(payload);
    String recipient = event.text("customerEmail");
    if (recipient == null || !Addresses.isValid(recipient)) {
      return "erased".getBytes(UTF_8);
    }
    return JsonMapper.shared()
        .writeValueAsBytes(event.withoutPersonalData().put("customerEmail", Recipient.ERASED));
  }
}
