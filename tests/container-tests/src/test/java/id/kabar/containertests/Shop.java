package id.kabar.containertests;

import id.kabar.localstack.servers.ServiceClient;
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

  void buy(int count) {
    for (int i = 0; i < count; i++) {
      buy();
    }
  }
}
