package id.kabar.orders.shopoutbox.connection;

import java.sql.Connection;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Connects under a limit of its own, whose clock the test controls. */
public final class GivenHandshakes {

  public static final int MAX_FAILURES = HandshakeLimit.MAX_FAILURES;

  private GivenHandshakes() {}

  public static Function<ShopOutboxSettings, Connection> limitedBy(LongSupplier nanoTime) {
    return new HandshakeLimit(nanoTime)::connect;
  }
}
