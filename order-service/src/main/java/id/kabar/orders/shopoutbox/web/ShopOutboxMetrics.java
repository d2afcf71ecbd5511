package id.kabar.orders.shopoutbox.web;

import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.ShopOutbox.Backlog;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Publishes samples of the backlog, so that a scrape never waits for the shop's database. */
@Component
class ShopOutboxMetrics {

  private final ShopOutbox outbox;
  private final Semaphore sampling = new Semaphore(1);

  /** Null until the first sample, and while the table cannot be read. */
  private volatile @Nullable Backlog latest;

  ShopOutboxMetrics(ShopOutbox outbox, MeterRegistry meters) {
    this.outbox = outbox;
    register(meters, "waiting", Backlog::waiting, it -> seconds(it.oldestWaiting()));
    register(meters, "failed", Backlog::failed, it -> seconds(it.oldestFailed()));
    Gauge.builder("orders.shop.outbox.late", () -> measure(it -> it.late() ? 1 : 0))
        .description("1 while a row of the shop's outbox has waited too long")
        .register(meters);
    Gauge.builder("orders.shop.outbox.unreadable", () -> latest == null ? 1 : 0)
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

  /** At a fixed rate, because tasks with a fixed delay share one thread, which this could block. */
  @Scheduled(fixedRate = 10, timeUnit = TimeUnit.SECONDS)
  void sample() {
    if (sampling.tryAcquire()) {
      try {
        Backlog backlog = outbox.backlog();
        latest = backlog.problem() == null ? backlog : null;
      } finally {
        sampling.release();
      }
    }
  }

  private double measure(ToDoubleFunction<Backlog> value) {
    Backlog backlog = latest;
    return backlog == null ? Double.NaN : value.applyAsDouble(backlog);
  }

  private static double seconds(@Nullable Duration age) {
    return age == null ? 0 : age.toMillis() / 1000.0;
  }
}
