package id.kabar.notification.redelivery;

import id.kabar.notification.content.Templates;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.settings.NotificationSettings;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Replays the dead letters of a kind that had no usable templates, once it has them. It compares
 * states rather than following reloads, so templates may also appear while the service is down.
 */
@Component
class TemplateRedrives {

  private static final Logger log = LoggerFactory.getLogger(TemplateRedrives.class);

  private final DeadLetterQueries queries;
  private final ReplayQueue queue;
  private final Templates templates;
  private final NotificationSettings.Redrive settings;

  TemplateRedrives(
      DeadLetterQueries queries,
      ReplayQueue queue,
      Templates templates,
      NotificationSettings settings) {
    this.queries = queries;
    this.queue = queue;
    this.templates = templates;
    this.settings = settings.redrive();
  }

  @Scheduled(fixedDelayString = "${notification.redrive.poll-interval:2s}")
  @Transactional
  public void redrive() {
    List<Long> due = queries.awaitingTemplates(templates.usableKinds(), settings.batch());
    if (!due.isEmpty()) {
      var request =
          new ReplayRequest(
              "notification-service",
              null,
              "automatic retry after the templates appeared",
              settings.rate());
      int replayed = queue.replay(due, request, ReplayKind.REDRIVE, null, false);
      log.info("Retrying {} dead letters whose templates are available now", replayed);
    }
  }
}
