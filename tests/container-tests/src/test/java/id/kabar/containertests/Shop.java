package id.kabar.containertests;

import id.kabar.serviceclient.ServiceClient;
import java.util.Collections;
import java.util.Map;

/** Places and pays orders at a running order-service. */
record Shop(ServiceClient orders) {

  /** The id of an order that is paid. */
  String buy() {
    Object order = Map.of("customerEmail", "customer@example.com", "totalAmount", 150_000);
    String id = orders.post("/orders", order).required("id").asString();
    orders.post("/orders/%s/pay".formatted(id), null);
    return id;
  }

  /** Pays an order with as many items, and as long names, as the API accepts. */
  void buyLargest(String orderNumber) {
    Object item =
        Map.of("name", "n".repeat(250), "sku", "s".repeat(100), "quantity", 1, "unitAmount", 100);
    orders.post(
        "/payments",
        Map.of(
            "orderNumber",
            orderNumber,
            "customerEmail",
            "customer@example.com",
            "totalAmount",
            50_000,
            "items",
            Collections.nCopies(500, item)));
  }

  /** Sends a message of this many bytes of dense HTML, from which Kabar must derive the text. */
  void sendMessage(int key, int bytes) {
    String row = "<tr><td>茶 tea</td><td><b>1</b></td></tr>"; // 42 bytes
    Object message = Map.of("subject", "Order", "html", "<table>" + row.repeat(bytes / 42));
    orders.post(
        "/emails",
        Map.of("key", key, "to", "customer@example.com", "reference", key, "message", message));
  }

  void buy(int count) {
    for (int i = 0; i < count; i++) {
      buy();
    }
  }
}
