package id.kabar.notification.operations.alerts;

import id.kabar.notification.store.DatabaseErrors;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps the latest {@link Flow}, so that all open pages share one observation. */
@Component
class FlowMonitor {

  private static final Duration REUSE_FOR = Duration.ofSeconds(5);

  /** An answer is this old only if the next observation hangs. */
  private static final Duration STALE_AFTER = Duration.ofMinutes(1);

  private record Sample(Flow flow, Instant at) {}

  private final SendingConditions sending;
  private final ArrivalConditions arrival;
  private final Clock clock;
  private final ReentrantLock observing = new ReentrantLock();
  private volatile Sample latest;

  FlowMonitor(
      SendingConditions sending, ArrivalConditions arrival, Clock clock, MeterRegistry meters) {
    this.sending = sending;
    this.arrival = arrival;
    this.clock = clock;
    this.latest =
        new Sample(
            Flow.unknown(clock.instant(), "This instance has just started."),
            clock.instant().minus(REUSE_FOR));
    for (Flow.State state : Flow.State.values()) {
      Gauge.builder("notification.flow", () -> latest().state() == state ? 1 : 0)
          .description("1 for the current answer to whether emails are flowing")
          .tag("state", state.name().toLowerCase(Locale.ROOT))
          .register(meters);
    }
  }

  Flow current() {
    refresh();
    return latest();
  }

  /** Also runs while no page is open, to learn when a delay begins. */
  @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
  void refresh() {
    if (observing.tryLock()) {
      try {
        if (hasAge(latest, REUSE_FOR)) {
          latest = new Sample(observe(), clock.instant());
        }
      } finally {
        observing.unlock();
      }
    }
  }

  /** Checks now, whatever the age of the latest answer. */
  Flow observe() {
    try {
      List<Observation> observed = new ArrayList<>(arrival.observe());
      SendingConditions.Observed sent = sending.observe();
      observed.addAll(sent.conditions());
      return Flow.of(observed, arrival.areComplete(), sent.latestEmailsFailed(), clock.instant())
          .after(latest.flow());
    } catch (DataAccessException e) {
      return Flow.unknown(clock.instant(), DatabaseErrors.explain(e)).after(latest.flow());
    }
  }

  private Flow latest() {
    Sample sample = latest;
    return hasAge(sample, STALE_AFTER)
        ? Flow.unknown(sample.at(), "The latest result is over a minute old.")
        : sample.flow();
  }

  /** The clock may have been set back. */
  private boolean hasAge(Sample sample, Duration age) {
    return Duration.between(sample.at(), clock.instant()).abs().compareTo(age) >= 0;
  }
}
