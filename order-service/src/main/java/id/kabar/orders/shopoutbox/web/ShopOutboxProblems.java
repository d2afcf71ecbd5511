package id.kabar.orders.shopoutbox.web;

import id.kabar.orders.api.Problem;
import id.kabar.orders.shopoutbox.ShopOutbox;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Names the cause if a request needs the shop's database, ahead of the general handler. */
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class ShopOutboxProblems {

  @ExceptionHandler
  ProblemDetail unavailable(ShopOutbox.Unavailable failure) {
    return Problem.DATABASE_UNAVAILABLE.detail(String.valueOf(failure.getMessage()));
  }
}
