package id.kabar.model;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An email as the shop and its customer know it, whatever ids Kabar gives it. The model's templates
 * print it as the subject.
 */
record EmailName(String customer, String kind, String reference) {

  private static final Map<String, String> KINDS =
      Map.of(
          "OrderConfirmed",
          "confirmation",
          "OrderPaid",
          "receipt",
          "OrderRefunded",
          "refund",
          "OrderShipped",
          "shipment",
          "OrderTrackingAdded",
          "tracking",
          "OrderCancelled",
          "cancellation",
          "PaidOrderCancelled",
          "paid-cancellation");

  static EmailName parse(String text) {
    String[] parts = text.split("/", -1);
    return new EmailName(parts[0], parts[1], parts[2]);
  }

  /** The key of a requested email is its name. */
  static EmailName ofEvent(String type, String payload) {
    JsonNode event = JsonMapper.shared().readTree(payload);
    return event.has("key")
        ? parse(event.path("key").asString())
        : new EmailName(
            event.path("orderNumber").asString(),
            KINDS.get(type),
            event.path("reference").asString(""));
  }

  @Override
  public String toString() {
    return customer + "/" + kind + "/" + reference;
  }
}
