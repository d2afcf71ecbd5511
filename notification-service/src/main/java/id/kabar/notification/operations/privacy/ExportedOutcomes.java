package id.kabar.notification.operations.privacy;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.Situations;
import id.kabar.notification.store.Cause;
import id.kabar.support.database.SqlFile;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * What became of emails, in words for their recipient. It omits resends to another address, the
 * shop's copies, and all that operators and mail servers have written.
 */
@Component
class ExportedOutcomes {

  private static final String EMAILS = SqlFile.read(ExportedOutcomes.class, "emails-of-events.sql");

  private static final String PRUNED = "no longer recorded";

  /**
   * The event that caused an email.
   *
   * @param id null for a payment that 0.1.0 recorded
   * @param receiptOf the order, if the event is its payment
   */
  record ExportedEvent(@Nullable UUID id, @Nullable UUID receiptOf, Instant at) {

    boolean isComplete() {
      return at != null && (id != null || receiptOf != null);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ExportedOutcome(String status, @Nullable Instant sentAt, @Nullable Instant failedAt) {}

  private record Email(int index, @Nullable UUID eventId) {}

  private final JdbcClient jdbc;
  private final Situations situations;
  private final NotificationSettings settings;
  private final Clock clock;

  ExportedOutcomes(
      JdbcClient jdbc, Situations situations, NotificationSettings settings, Clock clock) {
    this.jdbc = jdbc;
    this.situations = situations;
    this.settings = settings;
    this.clock = clock;
  }

  List<List<ExportedOutcome>> of(List<ExportedEvent> events) {
    List<Email> emails =
        jdbc.sql(EMAILS)
            .param("ids", events.stream().map(ExportedEvent::id).toArray(UUID[]::new))
            .param("receipts", events.stream().map(ExportedEvent::receiptOf).toArray(UUID[]::new))
            .param("receipt", EventTypes.RECEIPT)
            .query(Email.class)
            .list();
    List<UUID> ids = emails.stream().map(Email::eventId).filter(Objects::nonNull).toList();
    Map<UUID, EmailFacts> stored =
        situations.facts(ids).stream()
            .collect(
                toMap(
                    each -> Objects.requireNonNull(each.id()), each -> each, (first, _) -> first));
    List<List<ExportedOutcome>> outcomes =
        Stream.<List<ExportedOutcome>>generate(ArrayList::new).limit(events.size()).toList();
    for (Email email : emails) {
      EmailFacts facts = stored.get(email.eventId());
      if (facts == null) {
        outcomes.get(email.index()).add(unrecorded(events.get(email.index())));
      } else if (!facts.isRedirected()) {
        outcomes.get(email.index()).add(outcomeOf(facts));
      }
    }
    return outcomes;
  }

  private ExportedOutcome unrecorded(ExportedEvent event) {
    boolean old = event.at().isBefore(clock.instant().minus(settings.ledger().retention()));
    return new ExportedOutcome(old ? PRUNED : "not recorded yet", null, null);
  }

  private static ExportedOutcome outcomeOf(EmailFacts email) {
    Instant sentAt = email.stored() == null ? null : email.stored().sentAt();
    return switch (email.progress().state()) {
      case WAITING, SENDING, MISSING -> new ExportedOutcome("waiting", null, null);
      case SENT -> new ExportedOutcome("sent", sentAt, null);
      case DELIVERED -> new ExportedOutcome("delivered", sentAt, null);
      case PRUNED -> new ExportedOutcome(PRUNED, null, null);
      case BOUNCED -> new ExportedOutcome("failed", sentAt, email.progress().at());
      case DEAD_LETTER, DISCARDED, EXPIRED, ERASED -> {
        Instant failedAt =
            email
                .records()
                .deadLetterOf(Objects.requireNonNull(email.id()))
                .filter(deadLetter -> deadLetter.cause() != Cause.WITHDRAWN)
                .map(DeadLetter::lastFailedAt)
                .orElse(null);
        String status = sentAt == null && failedAt == null ? "not sent" : "failed";
        yield new ExportedOutcome(email.mayHaveArrived() ? "unknown" : status, sentAt, failedAt);
      }
    };
  }
}
