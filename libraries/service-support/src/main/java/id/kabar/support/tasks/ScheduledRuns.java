package id.kabar.support.tasks;

import id.kabar.support.logging.StackTraces;
import id.kabar.support.tasks.PeriodicTasks.Run;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ErrorHandler;

/** Reports each run of a {@code @Scheduled} method to {@link PeriodicTasks}. */
final class ScheduledRuns
    implements ObservationHandler<ScheduledTaskObservationContext>, ErrorHandler {

  private static final Logger log = LoggerFactory.getLogger(ScheduledRuns.class);

  /** The scheduler passes the same exception to its error handler next, on the same thread. */
  private static final ThreadLocal<Throwable> REPORTED = new ThreadLocal<>();

  private final PeriodicTasks tasks;

  ScheduledRuns(PeriodicTasks tasks) {
    this.tasks = tasks;
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    return context instanceof ScheduledTaskObservationContext;
  }

  @Override
  public void onStart(ScheduledTaskObservationContext context) {
    String name = context.getTargetClass().getSimpleName() + "." + context.getMethod().getName();
    context.put(Run.class, tasks.begin(name));
  }

  @Override
  public void onStop(ScheduledTaskObservationContext context) {
    context.<Run>getRequired(Run.class).end(context.getError());
    REPORTED.set(context.getError());
  }

  /** Logs only what no observation covers, such as a task that a plugin has submitted directly. */
  @Override
  public void handleError(Throwable failure) {
    if (!failure.equals(REPORTED.get())) {
      log.error("A scheduled task failed", StackTraces.withoutMessage(failure));
    }
    REPORTED.remove();
  }
}
