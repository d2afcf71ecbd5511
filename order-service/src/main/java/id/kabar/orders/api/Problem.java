package id.kabar.orders.api;

import java.net.URI;
import java.util.Locale;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/**
 * Every kind of error response. The type, {@code https://kabar.id/problems/} and the name in kebab
 * case, never changes.
 */
public enum Problem {
  INVALID_REQUEST(HttpStatus.BAD_REQUEST, "The request is not valid"),
  MALFORMED_JSON(HttpStatus.BAD_REQUEST, "The body is not JSON"),
  TOKEN_MISSING(HttpStatus.UNAUTHORIZED, "A valid token is required"),
  NOT_ALLOWED(HttpStatus.FORBIDDEN, "The token does not allow this"),
  TOKEN_UNCHECKED(HttpStatus.SERVICE_UNAVAILABLE, "The token issuer is unavailable"),
  NOT_FOUND(HttpStatus.NOT_FOUND, "Resource not found"),
  ORDER_NOT_FOUND(HttpStatus.NOT_FOUND, "Order not found"),
  METHOD_NOT_ALLOWED(HttpStatus.METHOD_NOT_ALLOWED, "Method not allowed"),
  NOT_ACCEPTABLE(HttpStatus.NOT_ACCEPTABLE, "The requested media type is not available"),
  BODY_TOO_LATE(HttpStatus.REQUEST_TIMEOUT, "Timed out reading the body"),
  ORDER_NOT_PENDING(HttpStatus.CONFLICT, "The order is not PENDING"),
  ORDER_ALREADY_PAID(HttpStatus.CONFLICT, "The order is already paid"),
  ORDER_ALREADY_CANCELLED(HttpStatus.CONFLICT, "The order is already cancelled"),
  ORDER_NOT_PAID(HttpStatus.CONFLICT, "The order is not PAID"),
  ORDER_NUMBER_TAKEN(HttpStatus.CONFLICT, "The order number is already in use"),
  PAYMENT_MISMATCH(HttpStatus.CONFLICT, "The payment does not match the order"),
  CUSTOMER_MISMATCH(HttpStatus.CONFLICT, "The order belongs to another customer"),
  CUSTOMER_ERASED(HttpStatus.CONFLICT, "The order's customer was erased"),
  CUSTOMER_DATA_EXPIRED(HttpStatus.CONFLICT, "The customer's data has expired"),
  ADDRESS_IN_DOUBT(HttpStatus.CONFLICT, "A correction of the order's address has failed"),
  FORMER_ADDRESS(HttpStatus.CONFLICT, "An order or email only formerly had the address"),
  REFERENCE_REUSED(HttpStatus.CONFLICT, "The reference belongs to a different request"),
  EMAIL_KEY_REUSED(HttpStatus.CONFLICT, "The kind and key belong to a different email"),
  REFUND_EXCEEDS_PAYMENT(HttpStatus.CONFLICT, "The refunds would exceed the payment"),
  CANNOT_BE_HANDLED(HttpStatus.CONFLICT, "Only an operator may dismiss the report"),
  REQUEST_IN_PROGRESS(HttpStatus.CONFLICT, "A request with this key is in progress"),
  ATTACHMENT_EXPIRED(HttpStatus.GONE, "The attachment has expired"),
  BODY_TOO_LARGE(HttpStatus.CONTENT_TOO_LARGE, "The body is too large"),
  UNSUPPORTED_MEDIA_TYPE(
      HttpStatus.UNSUPPORTED_MEDIA_TYPE, "The body has an unsupported media type"),
  IDEMPOTENCY_KEY_REUSED(HttpStatus.UNPROCESSABLE_CONTENT, "The key belongs to another request"),
  EVENT_TOO_LARGE(HttpStatus.UNPROCESSABLE_CONTENT, "The order's event is too large"),
  ORDER_TOO_LARGE(HttpStatus.UNPROCESSABLE_CONTENT, "The order is too large to export"),
  INTERNAL_ERROR(HttpStatus.INTERNAL_SERVER_ERROR, "Internal server error"),
  OVERLOADED(HttpStatus.SERVICE_UNAVAILABLE, "The service is overloaded"),
  DATABASE_UNAVAILABLE(HttpStatus.SERVICE_UNAVAILABLE, "The database is not available");

  private final HttpStatus status;
  private final String title;

  Problem(HttpStatus status, String title) {
    this.status = status;
    this.title = title;
  }

  /** A problem that says no more than the status does. */
  static ProblemDetail of(int status, String detail) {
    Problem kind =
        switch (status) {
          case 404 -> NOT_FOUND;
          case 405 -> METHOD_NOT_ALLOWED;
          case 406 -> NOT_ACCEPTABLE;
          case 413 -> BODY_TOO_LARGE;
          case 415 -> UNSUPPORTED_MEDIA_TYPE;
          case 503 -> DATABASE_UNAVAILABLE;
          default -> status < 500 ? INVALID_REQUEST : INTERNAL_ERROR;
        };
    ProblemDetail problem = kind.detail(detail);
    problem.setStatus(status);
    return problem;
  }

  public URI type() {
    return URI.create(
        "https://kabar.id/problems/" + name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  public ProblemDetail detail(String detail) {
    ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
    problem.setType(type());
    problem.setTitle(title);
    return problem;
  }

  public ErrorResponseException exception(String detail) {
    return exception(status, detail);
  }

  /** For a route on which this problem has another status than its usual one. */
  public ErrorResponseException exception(HttpStatus actual, String detail) {
    ProblemDetail problem = detail(detail);
    problem.setStatus(actual);
    return new ErrorResponseException(actual, problem, null);
  }
}
