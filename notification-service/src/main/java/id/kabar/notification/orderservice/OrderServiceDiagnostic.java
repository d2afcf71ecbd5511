package id.kabar.notification.orderservice;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Checks that order-service is reachable and accepts this service's credentials. */
@Component
class OrderServiceDiagnostic implements Diagnostic {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final OrderServiceClient orders;

  OrderServiceDiagnostic(OrderServiceClient orders) {
    this.orders = orders;
  }

  @Override
  public String name() {
    return "order-service";
  }

  @Override
  public List<Finding> run() {
    if (!orders.isConfigured()) {
      return List.of(
          Finding.warning(
              "The URL of order-service is not set: reconciliation, order searches and resends are unavailable.",
              "Set notification.orders.url."));
    }
    try {
      orders.get(JsonNode.class, TIMEOUT, "/orders?limit=1");
      return List.of(Finding.ok("order-service accepts this service's requests."));
    } catch (OrderServiceException e) {
      return List.of(
          Finding.error(
              "Cannot read orders: " + e.getMessage() + ".",
              "Start order-service or correct notification.orders.*; see docs/guides/authentication.md."));
    }
  }
}
