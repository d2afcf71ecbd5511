package id.kabar.orders.order;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.Problem;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.web.ErrorResponseException;

/**
 * Builds 409 responses. They contain no personal data, because they may be stored under an
 * idempotency key.
 */
final class Conflicts {

  private Conflicts() {}

  static InvalidField difference(String field, Object given, Object recorded) {
    return new InvalidField(field, "is " + given + ", but " + recorded + " is recorded");
  }

  static ErrorResponseException paymentMismatch(UUID orderId, List<InvalidField> differences) {
    return listing(
        Problem.PAYMENT_MISMATCH,
        "Order " + orderId + " already has this orderNumber",
        differences);
  }

  static ErrorResponseException referenceReused(List<InvalidField> differences) {
    return listing(
        Problem.REFERENCE_REUSED, "This reference was already used for the order", differences);
  }

  static ErrorResponseException orderNumberTaken() {
    return Problem.ORDER_NUMBER_TAKEN.exception(
        "Another order has this orderNumber. Find it with GET /orders?orderNumber=, or pay it with POST /payments.");
  }

  static ErrorResponseException refundTooLarge(long amount, long refundable, long paid) {
    ErrorResponseException problem =
        Problem.REFUND_EXCEEDS_PAYMENT.exception(
            "amount is %s, but only %s of the %s paid can still be refunded."
                .formatted(amount, refundable, paid));
    problem.getBody().setProperty("refundableAmount", refundable);
    return problem;
  }

  private static ErrorResponseException listing(
      Problem type, String summary, List<InvalidField> differences) {
    String list =
        differences.stream()
            .map(it -> it.field() + " " + it.message())
            .collect(Collectors.joining("; "));
    ErrorResponseException problem =
        type.exception(summary + ": " + list + ". Nothing was changed.");
    problem.getBody().setProperty("errors", differences);
    return problem;
  }
}
