package id.kabar.orders.order;

import id.kabar.orders.api.Problem;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/** The order cannot be paid or cancelled any more. */
final class OrderNotPending extends ErrorResponseException {

  OrderNotPending(Order order, OrderStatus wanted) {
    super(HttpStatus.CONFLICT, problem(order, wanted), null);
  }

  private static ProblemDetail problem(Order order, OrderStatus wanted) {
    if (order.status() != wanted) {
      return Problem.ORDER_NOT_PENDING.detail(
          "Order %s is %s; only a PENDING order can be paid or cancelled."
              .formatted(order.id(), order.status()));
    }
    // An earlier request did it, perhaps one whose response was lost: the caller has what it wants.
    if (wanted == OrderStatus.CANCELLED) {
      return Problem.ORDER_ALREADY_CANCELLED.detail(
          "Order %s is CANCELLED. This request changed nothing.".formatted(order.id()));
    }
    ProblemDetail problem =
        Problem.ORDER_ALREADY_PAID.detail(
            "Order %s has been PAID since %s. This request changed nothing."
                .formatted(order.id(), order.paidAt()));
    problem.setProperty("paidAt", order.paidAt());
    return problem;
  }
}
