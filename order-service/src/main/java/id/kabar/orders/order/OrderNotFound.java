package id.kabar.orders.order;

import id.kabar.orders.api.Problem;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

final class OrderNotFound extends ErrorResponseException {

  OrderNotFound(UUID id) {
    super(
        HttpStatus.NOT_FOUND,
        Problem.ORDER_NOT_FOUND.detail("There is no order " + id + "."),
        null);
  }
}
