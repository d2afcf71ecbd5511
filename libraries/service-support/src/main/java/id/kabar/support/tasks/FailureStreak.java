package id.kabar.support.tasks;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The consecutive failures of a step that is retried.
 *
 * @param <T> describes a failure
 */
public final class FailureStreak<T> {

  /** A rebalance or a lost connection can cause this many. */
  private static final int TOLERATED_FAILURES = 2;

  private final LongSupplier nanoTime;
  private final Duration expiry;
  private int failures;
  private @Nullable T latest;
  private long firstAt;
  private long latestAt;

  /** For a step that is retried about every second, unless another instance takes its work. */
  public FailureStreak(LongSupplier nanoTime) {
    this(nanoTime, Duration.ofMinutes(1));
  }

  /** The streak also ends after {@code expiry} without a failure. */
  public FailureStreak(LongSupplier nanoTime, Duration expiry) {
    this.nanoTime = nanoTime;
    this.expiry = expiry;
  }

  /** Returns whether this ends a streak. */
  public synchronized boolean onSuccess() {
    boolean failing = count() > 0;
    failures = 0;
    return failing;
  }

  /** Returns whether this begins a streak. */
  public synchronized boolean onFailure(T failure) {
    failures = count() + 1;
    latest = failure;
    latestAt = nanoTime.getAsLong();
    if (failures == 1) {
      firstAt = latestAt;
    }
    return failures == 1;
  }

  public synchronized int count() {
    return hasPassed(expiry, latestAt) ? 0 : failures;
  }

  /** The latest failure, if the step keeps failing. */
  public synchronized Optional<T> persistent() {
    return Optional.ofNullable(count() > TOLERATED_FAILURES ? latest : null);
  }

  /** The latest failure, if the streak began at least this long ago. */
  public synchronized Optional<T> lasting(Duration time) {
    return Optional.ofNullable(count() > 0 && hasPassed(time, firstAt) ? latest : null);
  }

  private boolean hasPassed(Duration time, long since) {
    return Duration.ofNanos(nanoTime.getAsLong() - since).compareTo(time) >= 0;
  }
}
