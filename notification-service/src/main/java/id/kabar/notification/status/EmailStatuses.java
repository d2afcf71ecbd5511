package id.kabar.notification.status;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Describes each email of an order: the status that the database derives for it, refined by
 * delivery reports and by what it waits for.
 */
@Component
public class EmailStatuses {

  private final SendingState sending;
  private final LedgerCheckpoints ledger;
  private final NotificationSettings settings;
  private final Clock clock;

  EmailStatuses(
      SendingState sending, LedgerCheckpoints ledger, NotificationSettings settings, Clock clock) {
    this.sending = sending;
    this.ledger = ledger;
    this.settings = settings;
    this.clock = clock;
  }

  /**
   * Returns the stored emails, followed by those whose events have not been received.
   *
   * @param attachments the request attachments, by event id
   */
  public List<EmailFacts> facts(
      OrderActivity activity,
      OrderRecords records,
      Map<UUID, List<AttachmentSummary>> attachments) {
    SendingStatus status = sending.refresh();
    List<EmailFacts> facts = new ArrayList<>();
    for (StoredEmail email : records.emails()) {
      DeadLetter deadLetter = records.deadLetterOf(email.eventId()).orElse(null);
      OrderEvent event = records.eventOf(email.eventId(), activity.events()).orElse(null);
      Progress now = stored(email, deadLetter, records, status);
      facts.add(
          new EmailFacts(
              now, email, event, filesOf(event, attachments), records, activity, clock.instant()));
    }
    for (OrderEvent event : activity.events()) {
      if (records.emailsAbout(event).isEmpty()) {
        Progress now = notReceived(event, records);
        facts.add(
            new EmailFacts(
                now, null, event, filesOf(event, attachments), records, activity, clock.instant()));
      }
    }
    return facts;
  }

  /** Whether the ledger may have pruned the email of an event of this time. */
  public boolean isBeyondRetention(Instant at) {
    return at.plus(settings.ledger().retention()).isBefore(clock.instant());
  }

  /** Null if order-service failed before it listed them. */
  private static @Nullable List<AttachmentSummary> filesOf(
      @Nullable OrderEvent event, Map<UUID, List<AttachmentSummary>> attachments) {
    return event == null || event.eventId() == null ? null : attachments.get(event.eventId());
  }

  private Progress stored(
      StoredEmail email,
      @Nullable DeadLetter deadLetter,
      OrderRecords records,
      SendingStatus sendingStatus) {
    Instant received = email.receivedAt();
    return switch (email.status()) {
      case QUEUED -> queued(email, requireNonNullElse(email.dueAt(), received), sendingStatus);
      case DEAD_LETTER ->
          deadLetter != null && deadLetter.isUnresolved()
              ? failed(deadLetter, sendingStatus)
              : Progress.waiting(received, Delay.REPLAY);
      case SENT ->
          deadLetter != null && deadLetter.isUnresolved() && deadLetter.cause().isReported()
              ? failed(deadLetter, sendingStatus)
              : accepted(email, records).orElse(new Progress(EmailState.PRUNED, received));
      case DISCARDED ->
          accepted(email, records)
              .orElse(
                  email.expiredAt() == null
                      ? new Progress(EmailState.DISCARDED, received)
                      : new Progress(EmailState.EXPIRED, email.expiredAt()));
      case ERASED ->
          new Progress(EmailState.ERASED, requireNonNullElse(email.erasedAt(), received));
      case null -> new Progress(EmailState.PRUNED, received);
    };
  }

  private Progress notReceived(OrderEvent event, OrderRecords records) {
    Instant at = event.occurredAt();
    if (event.state().equals("DISCARDED")) {
      return new Progress(EmailState.DISCARDED, at);
    }
    if (records.isMissing(event)) {
      return new Progress(EmailState.MISSING, at, Delay.RECOVERY, null, null);
    }
    if (event.waitsFor() != null) {
      return Progress.waiting(at, Delay.PUBLICATION, event.waitsFor(), event.until());
    }
    return isBeyondRetention(at)
        ? new Progress(EmailState.PRUNED, at)
        : Progress.waiting(
            at,
            ledger.state() == LedgerState.RECONCILIATION_OFF ? Delay.UNREAD_OR_LOST : Delay.UNREAD);
  }

  private Progress queued(StoredEmail email, Instant due, SendingStatus status) {
    Instant at = email.receivedAt();
    if (email.sending()) {
      return new Progress(EmailState.SENDING, at, Delay.PROVIDER_RESPONSE, null, null);
    }
    if (status.reason() != null) {
      Instant until =
          status.reason() == SuspensionReason.THROTTLED
              ? clock.instant().plus(status.throttled())
              : null;
      return Progress.waiting(
          at,
          delayOf(status.reason()),
          status.reason() == SuspensionReason.MANUAL
              ? status.manualBy() + " paused it: " + status.manualReason()
              : status.refusal(),
          until);
    }
    if (ledger.state() == LedgerState.UNVERIFIED) {
      return Progress.waiting(at, Delay.LEDGER_CHECK);
    }
    if (email.blocked()) {
      return Progress.waiting(at, Delay.EARLIER_EMAIL);
    }
    return due.isAfter(clock.instant())
        ? Progress.waiting(at, Delay.NEXT_ATTEMPT, null, due)
        : Progress.waiting(at, Delay.QUEUE);
  }

  private static Delay delayOf(@Nullable SuspensionReason reason) {
    return switch (reason) {
      case null -> Delay.NEXT_ATTEMPT;
      case MANUAL -> Delay.PAUSE;
      case THROTTLED -> Delay.RATE_LIMIT;
      case REFUSED -> Delay.ACCOUNT;
      case OUTAGE -> Delay.OUTAGE;
    };
  }

  private Progress failed(DeadLetter deadLetter, SendingStatus status) {
    // A fallback provider takes a retry as soon as it is due.
    boolean due =
        requireNonNullElse(deadLetter.nextRetryAt(), Instant.MAX).isBefore(clock.instant());
    return new Progress(
        deadLetter.cause() == Cause.BOUNCED ? EmailState.BOUNCED : EmailState.DEAD_LETTER,
        deadLetter.lastFailedAt(),
        deadLetter.nextActor() == NextActor.KABAR ? delayOf(due ? status.reason() : null) : null,
        null,
        deadLetter.nextRetryAt());
  }

  /** Empty if the provider has not accepted the email, or the ledger has pruned it. */
  private static Optional<Progress> accepted(StoredEmail email, OrderRecords records) {
    return Optional.ofNullable(email.sentAt())
        .map(
            sentAt ->
                records
                    .outcome(email.eventId())
                    .map(report -> new Progress(stateAfter(report), report.at()))
                    .orElse(new Progress(EmailState.SENT, sentAt)));
  }

  /** Without an open dead letter, a failed email was discarded or replaced by an operator. */
  private static EmailState stateAfter(OrderRecords.Report report) {
    return switch (report.kind()) {
      case "DELIVERED" -> EmailState.DELIVERED;
      case "BOUNCED" -> EmailState.BOUNCED;
      default -> EmailState.DISCARDED;
    };
  }
}
