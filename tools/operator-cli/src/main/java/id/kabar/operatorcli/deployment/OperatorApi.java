package id.kabar.operatorcli.deployment;

import java.util.Locale;

/** The services that have an operator API. */
public enum OperatorApi {
  ORDER_SERVICE(8080),
  OUTBOX_RELAY(9081),
  NOTIFICATION_SERVICE(9082);

  private final int port;

  OperatorApi(int port) {
    this.port = port;
  }

  /** Its default port, which is also the port inside a container. */
  public int port() {
    return port;
  }

  /** The name of the service, such as {@code order-service}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String toString() {
    return label();
  }
}
