package id.kabar.notification.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.ledger.LedgerState;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Describes each email of an order: the status that the database derives for it, refined by
 * delivery reports and by what it waits for.
 */
@Component
class EmailStatuses {

  private record Progress(
      EmailState state, Instant at, @Nullable String waitsFor, @Nullable Instant until) {

    Progress(EmailState state, Instant at) {
      this(state, at, null, null);
    }
  }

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

  List<EmailStatus> of(List<OrderEvent> events, OrderRecords records, EmailOrigins origins) {
    SendingStatus status = sending.refresh();
    List<EmailStatus> statuses = new ArrayList<>();
    for (StoredEmail email : records.emails()) {
      DeadLetter deadLetter = records.deadLetterOf(email.eventId()).orElse(null);
      Progress now = stored(email, deadLetter, records, status);
      EmailOrigins.Origin origin = origins.of(email.eventId(), email.type());
      statuses.add(
          new EmailStatus(
              email.eventId(),
              origin.kind(),
              origin.key(),
              origin.otherRecipient(),
              origin.attachments(),
              now.state(),
              now.at(),
              now.until(),
              deadLetter == null ? null : deadLetter.id(),
              email.originalId(),
              email.copyOf(),
              now.waitsFor()));
    }
    for (OrderEvent event : events) {
      if (records.emails().stream().noneMatch(email -> email.isAbout(event))) {
        Progress now = notReceived(event, records);
        EmailOrigins.Origin origin = origins.of(event);
        statuses.add(
            new EmailStatus(
                event.eventId(),
                origin.kind(),
                origin.key(),
                origin.otherRecipient(),
                origin.attachments(),
                now.state(),
                now.at(),
                now.until(),
                null,
                null,
                null,
                now.waitsFor()));
      }
    }
    return statuses;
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
              ? failed(deadLetter)
              : new Progress(EmailState.WAITING, received, "its replay", null);
      case SENT ->
          deadLetter != null && deadLetter.isUnresolved() && deadLetter.cause().isReported()
              ? failed(deadLetter)
              : accepted(email, records).orElse(new Progress(EmailState.PRUNED, received));
      case DISCARDED ->
          accepted(email, records).orElse(new Progress(EmailState.DISCARDED, received));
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
      return new Progress(EmailState.MISSING, at, "reconciliation to recover the lost event", null);
    }
    if (event.waitsFor() != null) {
      return new Progress(EmailState.WAITING, at, event.waitsFor(), event.until());
    }
    return at.plus(settings.ledger().retention()).isBefore(clock.instant())
        ? new Progress(EmailState.PRUNED, at)
        : new Progress(EmailState.WAITING, at, unread(), null);
  }

  private String unread() {
    return ledger.state() == LedgerState.RECONCILIATION_OFF
        ? "its event, which is either unread in Kafka or lost; reconciliation is off, so a lost event is not recovered"
        : "notification-service to read it from Kafka";
  }

  private Progress queued(StoredEmail email, Instant due, SendingStatus status) {
    Instant at = email.receivedAt();
    if (email.sending()) {
      return new Progress(EmailState.SENDING, at, "the provider's response", null);
    }
    if (status.reason() != null) {
      Instant until =
          status.reason() == SuspensionReason.THROTTLED
              ? clock.instant().plus(status.throttled())
              : null;
      return new Progress(EmailState.WAITING, at, suspension(status.reason(), status), until);
    }
    if (ledger.state() == LedgerState.UNVERIFIED) {
      return new Progress(
          EmailState.WAITING, at, "the ledger to be verified, which requires Kafka", null);
    }
    if (email.blocked()) {
      return new Progress(EmailState.WAITING, at, "an earlier email of this order", null);
    }
    return due.isAfter(clock.instant())
        ? new Progress(EmailState.WAITING, at, "the next attempt", due)
        : new Progress(EmailState.WAITING, at, "the emails ahead of it in the queue", null);
  }

  private static String suspension(SuspensionReason reason, SendingStatus status) {
    return switch (reason) {
      case MANUAL ->
          "sending to be resumed; " + status.manualBy() + " paused it: " + status.manualReason();
      case THROTTLED -> "the provider's rate limit or quota";
      case REFUSED -> "the provider account or its settings to be fixed: " + status.refusal();
      case OUTAGE -> "the end of a provider outage";
    };
  }

  private static Progress failed(DeadLetter deadLetter) {
    return new Progress(
        deadLetter.cause() == Cause.BOUNCED ? EmailState.BOUNCED : EmailState.DEAD_LETTER,
        deadLetter.lastFailedAt(),
        waitOf(deadLetter),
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

  static String waitOf(DeadLetter deadLetter) {
    return (deadLetter.redrivesAutomatically() ? "an automatic retry of" : "an operator to resolve")
        + " dead letter "
        + deadLetter.id()
        + " ("
        + deadLetter.cause()
        + ")";
  }
}
