package id.kabar.containertests;

import static java.nio.charset.StandardCharsets.UTF_8;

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

  /** Nearly 7 MiB, by the key: a file, a text, or as much HTML as the stub accepts with a file. */
  void sendLargestMime(int key) {
    String line = "<p>茶 tea <a href=https://toko.example/tea>1</a>\r\n"; // 51 bytes
    String content =
        switch (key % 3) {
          case 0 -> "application/pdf\r\n\r\n" + line.repeat(143_900);
          case 1 -> "text/plain\r\n\r\n" + line.repeat(143_900);
          default ->
              "multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: text/html\r\n\r\n"
                  + line.repeat(80_000)
                  + "--b\r\nContent-Type: application/pdf\r\n\r\n"
                  + line.repeat(63_900)
                  + "--b--\r\n";
        };
    String email = "Subject: Order\r\nContent-Type: " + content;
    orders.post(
        "/emails",
        Map.of(
            "key",
            "mime-" + key,
            "to",
            "customer@example.com",
            "message",
            Map.of("mime", email.getBytes(UTF_8))));
  }

  void buy(int count) {
    for (int i = 0; i < count; i++) {
      buy();
    }
  }
}
