package id.kabar.notification.content.kinds;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.event.EventJson;
import id.kabar.support.values.Times;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Example events for previews, test emails and template validation. */
public final class Examples {

  static final String RECIPIENT = "customer@example.com";

  private static final String REQUIRED =
      """
      {"eventId": "01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01",
       "orderId": "01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02",
       "customerEmail": "customer@example.com", "totalAmount": 15000000, "currency": "IDR"}
      """;

  private static final String OPTIONAL =
      """
      {"orderNumber": "INV/2026/0042", "customerName": "Sari",
       "items": [
         {"name": "Gayo coffee, 250 g", "sku": "GAYO-250", "quantity": 2, "unitAmount": 5250000},
         {"name": "Ceramic mug", "quantity": 1, "unitAmount": 4000000}],
       "shippingAmount": 1500000, "discountAmount": 1000000,
       "taxAmount": 1486500, "taxIncluded": true,
       "data": {"paymentMethod": "QRIS",
                "paymentInstructions": ["Transfer the total to account 1234567890 within three days."],
                "invoiceUrl": "https://shop.example/invoices/0042",
                "deliveryAddress": ["Jl. Contoh No. 12", "Bandung 40115"]}}
      """;

  private Examples() {}

  /** Returns an event in which every field is set. */
  public static ObjectNode of(EmailKind kind) {
    return parse(REQUIRED).setAll(parse(OPTIONAL)).setAll(parse(kind.example()));
  }

  /**
   * Completes the given fields to an event. Fields with a total describe an order of their own,
   * which must not inherit the example's items or discount.
   */
  public static ObjectNode complete(EmailKind kind, ObjectNode fields) {
    ObjectNode event = fields.has("totalAmount") ? minimal(kind) : of(kind);
    if (fields.has("key")) { // a request has the kind's own fields in its data
      parse(kind.example()).propertyNames().stream()
          .filter(fields.path("data")::has)
          .forEach(name -> event.set(name, fields.path("data").path(name)));
    }
    event.setAll(fields);
    for (String name : List.of("orderedAt", "paidAt", "cancelledAt", "refundedAt", "shippedAt")) {
      // As order-service would publish it
      Times.parse(event.path(name).stringValue(""), null)
          .ifPresent(time -> event.put(name, time.toString()));
    }
    return event;
  }

  /** Returns an event whose order has no optional fields. */
  public static ObjectNode minimal(EmailKind kind) {
    return parse(REQUIRED).setAll(parse(kind.example()));
  }

  private static ObjectNode parse(String json) {
    return EventJson.parse(json.getBytes(UTF_8));
  }
}
