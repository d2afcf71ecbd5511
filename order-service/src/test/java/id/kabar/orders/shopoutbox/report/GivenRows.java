package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowOrigin;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The origins of rows that a test applies without a shop's table. */
public final class GivenRows {

  private static final AtomicLong LAST_TIME = new AtomicLong(System.currentTimeMillis() - 60_000);

  private GivenRows() {}

  /** Keeps the keys of one test's rows apart from those of other tests. */
  public static long unusedTime() {
    return LAST_TIME.incrementAndGet();
  }

  public static RowOrigin withKey(String key) {
    Instant now = Instant.now();
    return new RowOrigin(RowKey.parse(key), now, now, true, false, false, List.of());
  }
}
