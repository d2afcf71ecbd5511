package id.kabar.notification.recovery.reconciliation;

import id.kabar.support.tasks.FailureStreak;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.springframework.stereotype.Component;

/** Keeps in memory which of this instance's reconciliation tasks fail, why, and since when. */
@Component
class TaskFailures {

  private final Map<String, FailureStreak<String>> byTask = new ConcurrentSkipListMap<>();
  private final Clock clock;

  TaskFailures(MeterRegistry meters) {
    this.clock = meters.config().clock();
  }

  /** Returns whether the task has just begun to fail. */
  boolean record(String task, String problem) {
    return of(task).onFailure(problem);
  }

  /** Returns whether the task was failing. */
  boolean clear(String task) {
    return of(task).onSuccess();
  }

  /** The latest problem of a task whose runs have all failed for at least this long. */
  Optional<String> lasting(Duration time) {
    return byTask.values().stream().flatMap(streak -> streak.lasting(time).stream()).findFirst();
  }

  private FailureStreak<String> of(String task) {
    return byTask.computeIfAbsent(
        task, _ -> new FailureStreak<>(clock::monotonicTime, ChronoUnit.FOREVER.getDuration()));
  }
}
