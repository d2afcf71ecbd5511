package id.kabar.orders.shopoutbox.web;

import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.ShopOutbox.Backlog;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Samples the backlog when it is scraped. If that is slow, the scrape gets the last sample. */
@Component
class ShopOutboxMetrics {

  private static final Duration MAX_AGE = Duration.ofSeconds(10);
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private final ShopOutbox outbox;
  private @Nullable Thread sampling;
  private long nextSample = System.nanoTime();

  /** Null until the first sample, and while the table cannot be read. */
  private volatile @Nullable Backlog latest;

  ShopOutboxMetrics(ShopOutbox outbox, MeterRegistry meters) {
    this.outbox = outbox;
    register(meters, "waiting", Backlog::waiting, it -> seconds(it.oldestWaiting()));
    register(meters, "failed", Backlog::failed, it -> seconds(it.oldestFailed()));
    Gauge.builder("orders.shop.outbox.late", () -> measure(it -> it.late() ? 1 : 0))
        .description("1 while a row of the shop's outbox has waited too long")
        .register(meters);
    Gauge.builder("orders.shop.outbox.unreadable", () -> current() == null ? 1 : 0)
        .description("1 while the shop's outbox cannot be read")
        .register(meters);
  }

  private void register(
      MeterRegistry meters,
      String status,
      ToDoubleFunction<Backlog> rows,
      ToDoubleFunction<Backlog> age) {
    Gauge.builder("orders.shop.outbox.rows", () -> measure(rows))
        .description("Rows of the shop's outbox")
        .tag("status", status)
        .register(meters);
    Gauge.builder("orders.shop.outbox.oldest", () -> measure(age))
        .description("Age of the oldest row of the shop's outbox")
        .tag("status", status)
        .baseUnit("seconds")
        .register(meters);
  }

  private synchronized @Nullable Backlog current() {
    if (System.nanoTime() - nextSample >= 0 && (sampling == null || !sampling.isAlive())) {
      nextSample = System.nanoTime() + MAX_AGE.toNanos();
      sampling = Thread.startVirtualThread(this::sample);
      try {
        var _ = sampling.join(MAX_WAIT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return latest;
  }

  void sample() {
    Backlog backlog = outbox.backlog();
    latest = backlog.problem() == null ? backlog : null;
  }

  private double measure(ToDoubleFunction<Backlog> value) {
    Backlog backlog = current();
    return backlog == null ? Double.NaN : value.applyAsDouble(backlog);
  }

  private static double seconds(@Nullable Duration age) {
    return age == null ? 0 : age.toMillis() / 1000.0;
  }
}
