package id.kabar.orders.api;

import java.util.List;

/** The paths of the order API, to which the request limit and idempotency keys apply. */
public final class OrderPaths {

  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  private static final List<String> PREFIXES =
      List.of(
          "/orders",
          "/payments",
          "/cancellations",
          "/refunds",
          "/shipments",
          "/corrections",
          "/emails",
          "/search");

  private OrderPaths() {}

  public static boolean include(String path) {
    return PREFIXES.stream().anyMatch(path::startsWith);
  }
}
