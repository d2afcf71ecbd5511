package id.kabar.notification.operations.support;

import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Shows whose email Kabar has rejected. Only the shop's table has that address. */
@RestController
record RejectedRecipientController(OrderServiceClient client, AuditLog audit) {

  private static final String PATH = "/rejected-reports/{id}/recipient";

  record RejectedRecipient(@Nullable String to) {}

  @Operation(summary = "Get the recipient of a rejected email from the shop's outbox")
  @GetMapping(PATH)
  RejectedRecipient getRejectedRecipient(
      @PathVariable long id, Principal operator, HttpServletRequest request) {
    Problems.requireSightOfAddresses(request);
    try {
      var recipient = client.list(RejectedRecipient.class, Duration.ofSeconds(10), PATH, id);
      if (recipient.to() != null) {
        audit.addressShown(operator.getName(), null, "rejected report " + id);
      }
      return recipient;
    } catch (OrderServiceException e) {
      throw new OrderLookupFailed(e.getMessage(), false);
    }
  }
}
