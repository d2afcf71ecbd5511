package id.kabar.notification.orderservice;

import java.util.Objects;

/** A failed request to order-service. The message has the cause and no customer data. */
public final class OrderServiceException extends RuntimeException {

  private final int status;

  public OrderServiceException(int status, String message) {
    super(message);
    this.status = status;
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
