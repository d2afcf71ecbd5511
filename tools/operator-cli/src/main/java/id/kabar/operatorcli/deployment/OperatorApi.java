package id.kabar.operatorcli.deployment;

import java.util.Locale;

/** The services that have an operator API. */
public enum OperatorApi {
  ORDER_SERVICE,
  OUTBOX_RELAY,
  NOTIFICATION_SERVICE;

  /** The name of the service, such as {@code order-service}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String toString() {
    return label();
  }
}
