package id.kabar.notification.store;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Counts the consecutive failures of a step that is retried about every second. */
public final class FailureStreak {

  private static final int TOLERATED_FAILURES = 2;

  /** The work may have gone to another instance, so that no success follows. */
  private static final Duration EXPIRY = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;
  private int failures;
  private @Nullable RuntimeException latest;
  private long latestAt;

  public FailureStreak(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public synchronized void onSuccess() {
    failures = 0;
  }

  public synchronized void onFailure(RuntimeException failure) {
    failures = count() + 1;
    latest = failure;
    latestAt = nanoTime.getAsLong();
  }

  public synchronized int count() {
    return nanoTime.getAsLong() - latestAt < EXPIRY.toNanos() ? failures : 0;
  }

  /** The latest failure, if the step keeps failing. */
  public synchronized Optional<RuntimeException> persistent() {
    return Optional.ofNullable(count() > TOLERATED_FAILURES ? latest : null);
  }
}
