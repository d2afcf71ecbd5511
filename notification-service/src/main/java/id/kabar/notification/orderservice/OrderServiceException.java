package id.kabar.notification.orderservice;

import id.kabar.support.tasks.KnownFailure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A failed request to order-service. The message has the cause and no customer data. */
public final class OrderServiceException extends RuntimeException implements KnownFailure {

  private final int status;
  private final @Nullable String problem;
  private final boolean refusal;

  public OrderServiceException(int status, String message) {
    this(status, message, null);
  }

  OrderServiceException(int status, String message, @Nullable String problem) {
    this(status, message, problem, status == 401 || status == 403);
  }

  private OrderServiceException(
      int status, String message, @Nullable String problem, boolean refusal) {
    super(message);
    this.status = status;
    this.problem = problem;
    this.refusal = refusal;
  }

  /** The request was not sent, because the settings yield no key or token. */
  static OrderServiceException withoutCredentials(String message) {
    return new OrderServiceException(0, message, null, true);
  }

  /** Whether this service lacks valid credentials for the request, as opposed to an outage. */
  boolean isRefusal() {
    return refusal;
  }

  /** For HTTP 409 and 410, the end of the problem's type, such as {@code customer-erased}. */
  public @Nullable String problem() {
    return problem;
  }

  /** The HTTP status from order-service, or 0 if there was no usable response. */
  public int status() {
    return status;
  }

  /** Rejected credentials and a missing scope also have their own finding. */
  @Override
  public boolean isOutage() {
    return status == 0 || status == 401 || status == 403 || status > 500;
  }

  /** The message's advice on HTTP 403 concerns reading, whereas tasks also post outcomes. */
  @Override
  public String summary() {
    return status == 403
        ? "order-service returned HTTP 403; kabar doctor names the missing scope"
        : getMessage();
  }

  @Override
  public String getMessage() {
    return Objects.requireNonNull(super.getMessage());
  }
}
