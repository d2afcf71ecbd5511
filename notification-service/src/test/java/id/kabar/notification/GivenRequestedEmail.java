package id.kabar.notification;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A requested email as order-service records it. */
public final class GivenRequestedEmail {

  public static final String WAREHOUSE = "gudang@toko.example";

  public final UUID id = UUID.randomUUID();
  public final UUID eventId = UUID.randomUUID();
  public final ObjectNode event = JsonMapper.shared().createObjectNode();
  public final ObjectNode message = JsonMapper.shared().createObjectNode();
  final UUID order;
  String reference;
  final List<Map<String, Object>> attachments = new ArrayList<>();

  private GivenRequestedEmail(UUID order, String kind, String key, String to) {
    this.order = order;
    event
        .put("eventId", eventId.toString())
        .put("emailId", id.toString())
        .put("kind", kind)
        .put("key", key)
        .put("occurredAt", Instant.now().toString())
        .put("sequence", 1)
        .put("customerEmail", to);
    if (order != null) {
      event.put("orderId", order.toString()).put("orderNumber", "INV/" + order);
      event
          .put("totalAmount", 15000000)
          .put("currency", "IDR")
          .put("paidAt", "2026-11-30T10:15:30Z");
      if (!to.equals(OrderPaidRecords.ADDRESS)) {
        event.put("otherRecipient", true);
      }
    }
  }

  /** Adds the kind low-stock to a template folder, and returns the folder. */
  public static Path withLowStock(Path templates) throws IOException {
    Path kind = Files.createDirectories(templates.resolve("en/low-stock"));
    if (Files.notExists(kind.resolve("body.txt"))) {
      Files.writeString(kind.resolve("subject.txt"), "Low stock");
      Files.writeString(kind.resolve("body.txt"), "Reorder {{data.product}}.");
    }
    return templates;
  }

  /** A low-stock email to the warehouse. */
  public static GivenRequestedEmail standalone(String key) {
    return ofOrder(null, "low-stock", key, WAREHOUSE);
  }

  /** A message to the warehouse, which is private if the reference is null. */
  public static GivenRequestedEmail message(String reference, String text) {
    var email = new GivenRequestedEmail(null, "message", UUID.randomUUID().toString(), WAREHOUSE);
    email.reference = reference;
    email.message.put("subject", "From the shop").put("text", text);
    email.event.put("dataExpired", true).put("messageBytes", email.message.toString().length());
    if (reference == null) {
      email.event.put("private", true);
    }
    return email;
  }

  /** A MIME message with a reference. {@link GivenOrders#files} serves its content. */
  public static GivenRequestedEmail mime(String to) {
    var email = message(UUID.randomUUID().toString(), "");
    email.event.put("mime", true).put("customerEmail", to);
    return email;
  }

  public static GivenRequestedEmail ofOrder(UUID order, String kind, String key, String to) {
    var email = new GivenRequestedEmail(order, kind, key, to);
    email.event.putObject("details").putObject("data").put("product", "Sarong " + key);
    return email;
  }

  /** Adds a file to the request. */
  public void attach(String name, boolean available) {
    attachments.add(
        Map.of("name", name, "contentType", "text/csv", "size", 12, "available", available));
    event
        .put("attachmentCount", attachments.size())
        .put("attachmentBytes", 12 * attachments.size());
  }

  public Envelope envelope() {
    return new Envelope(
        eventId,
        order == null ? id : order,
        EventTypes.REQUESTED,
        JsonMapper.shared().writeValueAsBytes(event));
  }

  public void publishTo(OrderPaidRecords topic) {
    topic.value(envelope().orderId().toString(), event.toString(), EventTypes.REQUESTED);
  }

  ObjectNode view() {
    ObjectNode view = event.deepCopy().retain("eventId", "kind", "key", "orderId", "orderNumber");
    view.set("to", event.get("customerEmail"));
    view.set("createdAt", event.get("occurredAt"));
    return view.put("id", id.toString()).put("reference", reference);
  }
}
