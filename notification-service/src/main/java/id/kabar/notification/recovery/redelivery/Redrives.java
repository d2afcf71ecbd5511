package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.support.tasks.PeriodicTasks;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Retries the dead letters of an outage once it is over, and supplies a probe until then. */
@Component
class Redrives {

  private static final Logger log = LoggerFactory.getLogger(Redrives.class);

  private final DeadLetterQueries queries;
  private final ReplayQueue queue;
  private final ReplayJobs jobs;
  private final Routes routes;
  private final NotificationSettings settings;

  Redrives(
      DeadLetterQueries queries,
      ReplayQueue queue,
      ReplayJobs jobs,
      Routes routes,
      NotificationSettings settings) {
    this.queries = queries;
    this.queue = queue;
    this.jobs = jobs;
    this.routes = routes;
    this.settings = settings;
  }

  @Scheduled(fixedDelayString = "${notification.redrive.poll-interval:2s}")
  @Transactional
  public void redrive() {
    SendingMode now = routes.effectiveMode();
    if (now == SendingMode.SUSPENDED) {
      PeriodicTasks.markSkipped();
      return;
    }
    boolean probe = now == SendingMode.PROBING;
    List<Long> due = queries.dueForRedrive(probe ? 1 : settings.redrive().batch(), probe);
    if (!due.isEmpty()) {
      var request =
          new ReplayRequest(
              "notification-service",
              null,
              "automatic retry after a provider outage",
              settings.redrive().rate());
      ReplayKind kind = probe ? ReplayKind.PROBE : ReplayKind.REDRIVE;
      queue.replay(due, request, kind, jobs.create(kind, request, due.size(), 0, List.of()), false);
      log.info("Retrying {} dead letters after a provider outage", due.size());
    }
  }
}
