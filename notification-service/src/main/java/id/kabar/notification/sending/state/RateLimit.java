package id.kabar.notification.sending.state;

import id.kabar.notification.settings.EmailSettings;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Spaces the primary provider's calls evenly across all instances: {@code email.rate-limit}. */
@Component
public class RateLimit {

  private final ProviderTable table;
  private final Duration interval;

  RateLimit(ProviderTable table, EmailSettings settings) {
    this.table = table;
    this.interval = settings.betweenCalls();
  }

  public boolean isEnabled() {
    return !interval.isZero();
  }

  public Duration interval() {
    return interval;
  }

  /** Reserves consecutive slots; returns the time until the first. */
  public Duration reserve(int calls) {
    return isEnabled() ? table.reserveCallTime(interval.multipliedBy(calls)) : Duration.ZERO;
  }

  /** Counts the free slots of the coming period, and locks the schedule for this transaction. */
  public int slotsWithin(Duration period) {
    Duration free = period.minus(table.reserveCallTime(Duration.ZERO));
    return free.isNegative() ? 0 : (int) free.dividedBy(interval) + 1;
  }
}
