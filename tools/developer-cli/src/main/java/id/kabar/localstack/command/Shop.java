package id.kabar.localstack.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.Service;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServiceClient;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A customer's view of the stack: places and pays orders, and reads the inbox. */
final class Shop {

  private final ServiceClient orders;
  private final ServiceClient emails;
  private final String visit =
      HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()).substring(8);

  /** A customer of a running Kabar, with the token that its order-service may require. */
  Shop(LocalDeployment deployment) {
    deployment.requireStub();
    String token = deployment.token();
    this.orders =
        ServiceClient.of(deployment.url(Service.ORDER_SERVICE))
            .with("Authorization", token == null ? null : "Bearer " + token);
    this.emails = ServiceClient.of(deployment.url(Service.EMAIL_STUB));
  }

  record Order(String id, String address) {}

  /** Places an order for a new customer. */
  Order place(int number) {
    String address = "customer-%s-%s@example.com".formatted(number, visit);
    // A retry after a lost or failed response returns the same order.
    JsonNode order =
        orders
            .with("Idempotency-Key", "place-%s-%s".formatted(number, visit))
            .post(
                "/orders",
                Map.of(
                    "customerEmail", address, "totalAmount", 150_000 + number, "currency", "IDR"));
    return new Order(order.required("id").asString(), address);
  }

  /** Safe to retry if the response was lost. */
  Order pay(Order order) {
    orders
        .with("Idempotency-Key", "pay-" + order.id())
        .post("/orders/%s/pay".formatted(order.id()), null);
    return order;
  }

  /** When the order's email was accepted, by the stub's clock; null if it does not come in time. */
  @Nullable Instant awaitEmail(Order order, Duration timeout) {
    Polling.until(timeout, Duration.ofMillis(5), () -> emails(order) > 0);
    JsonNode messages = inboxOf(order).path("messages");
    return messages.isEmpty()
        ? null
        : Instant.parse(messages.get(0).required("acceptedAt").asString());
  }

  /** How many emails the order's customer has got. */
  int emails(Order order) {
    return inboxOf(order).required("accepted").asInt();
  }

  private JsonNode inboxOf(Order order) {
    return emails.get("/__admin/inbox?address=" + URLEncoder.encode(order.address(), UTF_8));
  }
}
