package id.kabar.notification.recovery.reconciliation;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.springframework.stereotype.Component;

/** Keeps in memory which of this instance's reconciliation tasks fail, why, and since when. */
@Component
class TaskFailures {

  private record Failure(String problem, long sinceNanos) {}

  private final Map<String, Failure> byTask = new ConcurrentSkipListMap<>();
  private final Clock clock;

  TaskFailures(MeterRegistry meters) {
    this.clock = meters.config().clock();
  }

  /** Returns whether the task has just begun to fail. */
  boolean record(String task, String problem) {
    Failure earlier = byTask.get(task);
    byTask.put(
        task, new Failure(problem, earlier == null ? clock.monotonicTime() : earlier.sinceNanos()));
    return earlier == null;
  }

  /** Returns whether the task was failing. */
  boolean clear(String task) {
    return byTask.remove(task) != null;
  }

  /** The latest problem of a task whose runs have all failed for at least this long. */
  Optional<String> lasting(Duration time) {
    return byTask.values().stream()
        .filter(each -> clock.monotonicTime() - each.sinceNanos() >= time.toNanos())
        .map(Failure::problem)
        .findFirst();
  }
}
