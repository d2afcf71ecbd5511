package id.kabar.notification.orderservice;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A failed request to order-service. The message has the cause and no customer data. */
public final class OrderServiceException extends RuntimeException {

  private final int status;
  private final @Nullable String problem;

  public OrderServiceException(int status, String message) {
    this(status, message, null);
  }

  OrderServiceException(int status, String message, @Nullable String problem) {
    super(message);
    this.status = status;
    this.problem = problem;
  }

  /** For HTTP 409 and 410, the end of the problem's type, such as {@code customer-erased}. */
  public @Nullable String problem() {
    return problem;
  }

  /** The HTTP status from order-service, or 0 if there was no usable response. */
  public int status() {
    return status;
  }

  @Override
  public String getMessage() {
    return Objects.requireNonNull(super.getMessage());
  }
}
