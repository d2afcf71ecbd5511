package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.deadletter.DeadLetterQueries.AwaitingTemplates;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.settings.NotificationSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Replays the dead letters of a kind or a brand that had no usable templates, once it has them. It
 * compares states rather than following reloads, so templates may also appear while the service is
 * down.
 */
@Component
class TemplateRedrives {

  private static final Logger log = LoggerFactory.getLogger(TemplateRedrives.class);

  /** A message needs only its brand. */
  private record Needs(@Nullable String brand, boolean message) {}

  private final DeadLetterQueries queries;
  private final ReplayQueue queue;
  private final Templates templates;
  private final NotificationSettings.Redrive settings;
  private final EmailKinds kinds;

  /** Saves reading the payloads at every poll. */
  private final Map<AwaitingTemplates, Needs> needs = new ConcurrentHashMap<>();

  TemplateRedrives(
      DeadLetterQueries queries,
      ReplayQueue queue,
      Templates templates,
      EmailKinds kinds,
      NotificationSettings settings) {
    this.queries = queries;
    this.queue = queue;
    this.templates = templates;
    this.kinds = kinds;
    this.settings = settings.redrive();
  }

  @Scheduled(fixedDelayString = "${notification.redrive.poll-interval:2s}")
  @Transactional
  public void redrive() {
    List<Long> due = due();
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

  private List<Long> due() {
    List<AwaitingTemplates> waiting = queries.awaitingTemplates();
    needs.keySet().retainAll(Set.copyOf(waiting));
    Map<Needs, Predicate<String>> usable = new HashMap<>();
    Long[] ready =
        waiting.stream()
            .filter(
                each ->
                    usable
                        .computeIfAbsent(
                            needs.computeIfAbsent(each, this::needsOf), this::usableKinds)
                        .test(kinds.nameOf(each.type())))
            .map(AwaitingTemplates::id)
            .toArray(Long[]::new);
    return ready.length == 0 ? List.of() : queries.redrivingAutomatically(ready, settings.batch());
  }

  private Needs needsOf(AwaitingTemplates email) {
    StoredEvent event = StoredEvent.of(queries.content(email.id()).payload());
    return new Needs(
        kinds.brandOf(email.type(), event), event.content() instanceof Content.Message);
  }

  private Predicate<String> usableKinds(Needs email) {
    return email.message()
        ? _ -> templates.sender(email.brand()).isPresent()
        : templates.usableKinds(email.brand())::contains;
  }
}
