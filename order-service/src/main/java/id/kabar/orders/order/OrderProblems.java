package id.kabar.orders.order;

import id.kabar.orders.api.Problem;
import id.kabar.orders.outbox.EventTooLarge;
import org.springframework.core.Ordered;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps this package's exceptions to problem responses, ahead of the general handler. */
@RestControllerAdvice
class OrderProblems implements Ordered {

  private final CompatibilitySettings compatibility;

  OrderProblems(CompatibilitySettings compatibility) {
    this.compatibility = compatibility;
  }

  @ExceptionHandler
  ProblemDetail notPending(OrderNotPending rejection) {
    ProblemDetail problem = rejection.getBody();
    if (compatibility.orderNotPending()) {
      problem.setType(Problem.ORDER_NOT_PENDING.type());
    }
    return problem;
  }

  @ExceptionHandler
  ProblemDetail eventTooLarge(EventTooLarge rejection) {
    return Problem.EVENT_TOO_LARGE.detail(String.valueOf(rejection.getMessage()));
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
