package id.kabar.notification.orderservice;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Checks that order-service is reachable and accepts this service's credentials. */
@Component
class OrderServiceDiagnostic implements Diagnostic {

  private static final Logger log = LoggerFactory.getLogger(OrderServiceDiagnostic.class);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** order-service checks a request's scope before it finds that the email does not exist. */
  private static final String NO_EMAIL = "/emails/" + new UUID(0, 0);

  private static final String SECRET_WAITS = "select exists (select from inbox where confidential)";

  private final OrderServiceClient orders;
  private final CorrectedOrders corrected;
  private final JdbcClient jdbc;

  OrderServiceDiagnostic(OrderServiceClient orders, CorrectedOrders corrected, JdbcClient jdbc) {
    this.orders = orders;
    this.corrected = corrected;
    this.jdbc = jdbc;
  }

  @Override
  public String name() {
    return "order-service";
  }

  @Override
  public List<Finding> run() {
    try {
      corrected.refreshIfStale();
    } catch (DataAccessException e) {
      log.debug("Failed to refresh the corrected orders; the database has its own check", e);
    }
    return List.of(
        corrected.refusal().map(OrderServiceDiagnostic::emailsWait).orElseGet(this::readOrders));
  }

  private static Finding emailsWait(String refusal) {
    return Finding.error(
        "All emails wait, because this service may not read /corrected-orders: " + refusal + ".",
        "Correct this service's key or token; see docs/guides/authentication.md. Sending then resumes automatically.");
  }

  private Finding readOrders() {
    try {
      orders.list(JsonNode.class, TIMEOUT, "/orders?limit=1");
      if (orders.isForbidden(
          Map.of("to", "doctor@example.com"), TIMEOUT, NO_EMAIL + "/recipients")) {
        return Finding.error(
            "This service lacks the scope orders:correct, so it cannot correct an address, resend a requested email to another address, or record outcomes.",
            grant("orders:correct"));
      }
      return orders.isForbidden(null, TIMEOUT, NO_EMAIL + "/secret")
          ? withoutSecrets()
          : Finding.ok("order-service accepts this service's requests.");
    } catch (OrderServiceException e) {
      return Finding.error(
          "Cannot read orders: " + e.getMessage() + ".",
          "Start order-service or correct notification.orders.*; see docs/guides/authentication.md.");
    }
  }

  /** No problem for a shop that sends none. */
  private Finding withoutSecrets() {
    String fix = grant("emails:secrets");
    return jdbc.sql(SECRET_WAITS).query(Boolean.class).single()
        ? Finding.error(
            "Secret emails or private messages are waiting: this service may not read them.", fix)
        : Finding.ok(
            "order-service accepts this service's requests, except for secret emails and private messages. Before you send any: "
                + fix);
  }

  private static String grant(String scope) {
    return "Grant this service's API key or OAuth client the scope "
        + scope
        + "; for a client, also add it to notification.orders.oauth2.scopes.";
  }
}
