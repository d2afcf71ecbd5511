package id.kabar.orders.api;

import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;

/** A request that is wrong whatever the state of the service. */
public final class InvalidRequest extends ErrorResponseException {

  public InvalidRequest(List<InvalidField> errors) {
    this(errors.size() + (errors.size() == 1 ? " field is" : " fields are") + " invalid.");
    getBody().setProperty("errors", List.copyOf(errors));
  }

  public InvalidRequest(String message) {
    super(HttpStatus.BAD_REQUEST, Problem.INVALID_REQUEST.detail(message), null);
  }

  /** Without the names of the fields: they are the client's words, and may be anything. */
  @Override
  public String getMessage() {
    return String.valueOf(getBody().getDetail());
  }
}
