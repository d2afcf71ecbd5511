package id.kabar.orders.order.request;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.ProblemMapper;
import id.kabar.orders.order.AddressReplaced;
import id.kabar.orders.order.CustomerErased;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.OrderNotFound;
import id.kabar.orders.order.OrderNotPaid;
import id.kabar.orders.order.OrderNotPending;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.RefundTooLarge;
import id.kabar.orders.order.WrongOrderNumber;
import id.kabar.orders.order.history.CustomerDataExpired;
import id.kabar.orders.outbox.EventTooLarge;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;

/** Maps the rejections of orders to problems. */
@Component
class OrderProblems implements ProblemMapper {

  @Override
  public Optional<ProblemDetail> problemOf(Exception failure) {
    return switch (failure) {
      case OrderRejection it -> Optional.of(problemOf(it, String.valueOf(it.getMessage())));
      case EventTooLarge it ->
          Optional.of(Problem.EVENT_TOO_LARGE.detail(String.valueOf(it.getMessage())));
      case CustomerDataExpired it ->
          Optional.of(Problem.CUSTOMER_DATA_EXPIRED.detail(String.valueOf(it.getMessage())));
      default -> Optional.empty();
    };
  }

  @Override
  public boolean isRepeat(Exception rejection) {
    return rejection instanceof OrderNotPending it && it.repeated;
  }

  private ProblemDetail problemOf(OrderRejection rejection, String detail) {
    return switch (rejection) {
      case OrderNotFound _ -> Problem.ORDER_NOT_FOUND.detail(detail);
      case OrderNotPaid _ -> Problem.ORDER_NOT_PAID.detail(detail);
      case CustomerErased _ -> Problem.CUSTOMER_ERASED.detail(detail);
      case AddressReplaced _ -> Problem.FORMER_ADDRESS.detail(detail);
      case WrongOrderNumber _ ->
          new InvalidRequest(List.of(new InvalidField("orderNumber", detail))).getBody();
      case OrderNotPending it -> notPending(it, detail);
      case RefundTooLarge it ->
          with(Problem.REFUND_EXCEEDS_PAYMENT.detail(detail), "refundableAmount", it.refundable);
      case Mismatch it ->
          with(
              typeOf(it.subject).detail(detail),
              "errors",
              it.differences.isEmpty()
                  ? null
                  : it.differences.stream()
                      .map(each -> new InvalidField(each.field(), each.message()))
                      .toList());
    };
  }

  private static ProblemDetail notPending(OrderNotPending rejection, String detail) {
    if (!rejection.repeated) {
      return Problem.ORDER_NOT_PENDING.detail(detail);
    }
    Problem type =
        rejection.paidAt == null ? Problem.ORDER_ALREADY_CANCELLED : Problem.ORDER_ALREADY_PAID;
    return with(type.detail(detail), "paidAt", rejection.paidAt);
  }

  private static Problem typeOf(Mismatch.Subject subject) {
    return switch (subject) {
      case ORDER_NUMBER -> Problem.ORDER_NUMBER_TAKEN;
      case PAYMENT -> Problem.PAYMENT_MISMATCH;
      case CUSTOMER -> Problem.CUSTOMER_MISMATCH;
      case REFERENCE -> Problem.REFERENCE_REUSED;
      case EMAIL_KEY -> Problem.EMAIL_KEY_REUSED;
    };
  }

  private static ProblemDetail with(ProblemDetail problem, String name, @Nullable Object value) {
    if (value != null) {
      problem.setProperty(name, value);
    }
    return problem;
  }
}
