package id.kabar.notification.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one email. Its situation, its advice and the requests of support staff are
 * all decided from this.
 *
 * @param stored null if this service has not received it
 * @param event null if order-service does not have it, or is unavailable
 * @param attachments those of the event; null if they are not known
 */
record EmailFacts(
    Progress progress,
    @Nullable StoredEmail stored,
    @Nullable OrderEvent event,
    @Nullable List<AttachmentSummary> attachments,
    OrderRecords records,
    OrderActivity activity) {

  /** Null for a payment that version 0.1.0 recorded and this service has no record of. */
  @Nullable UUID id() {
    return stored != null ? stored.eventId() : event == null ? null : event.eventId();
  }

  Situation situation() {
    return Situation.of(this);
  }

  Optional<DeadLetter> openDeadLetter() {
    return Optional.ofNullable(stored)
        .flatMap(email -> records.deadLetterOf(email.eventId()))
        .filter(DeadLetter::isUnresolved);
  }

  boolean isCopy() {
    return stored != null && stored.copyOf() != null;
  }

  /** Whether it goes to the address of an order's customer, so that a correction applies to it. */
  boolean isForCustomer() {
    return event != null
        && !isCopy()
        && !event.hasOtherRecipient()
        && !isStandalone()
        && !isRedirected();
  }

  private boolean isStandalone() {
    return event != null && event.emailId() != null && !event.data().hasNonNull("orderId");
  }

  boolean isUnreadable() {
    return stored == null
        && event != null
        && records.unreadable(event).anyMatch(DeadLetter::isUnresolved);
  }

  boolean isReplaced() {
    return stored != null && stored.dueAt() == null && stored.superseded();
  }

  /** The resend that has taken its place. */
  Optional<StoredEmail> replacement() {
    return stored == null || !isReplaced() ? Optional.empty() : records.resendAfter(stored);
  }

  boolean hasComplaint() {
    return hasReport("COMPLAINED");
  }

  boolean wasDelayed() {
    return hasReport("DELAYED");
  }

  private boolean hasReport(String kind) {
    return records.reports().stream()
        .anyMatch(each -> each.eventId().equals(id()) && each.kind().equals(kind));
  }

  /** Who confirmed that it arrived. */
  @Nullable String confirmedBy() {
    return stored == null ? null : stored.confirmedBy();
  }

  /** Whether the provider may have accepted an attempt, although none is recorded as sent. */
  boolean mayHaveArrived() {
    return stored != null
        && stored.sentAt() == null
        && (stored.outcomeUnknown()
            || openDeadLetter().filter(open -> open.cause() == Cause.OUTCOME_UNKNOWN).isPresent());
  }

  boolean isErased() {
    return progress.state() == EmailState.ERASED
        || (event != null && event.recipient().equals(OrderService.ERASED));
  }

  boolean hasExpiredData() {
    return event != null && event.isDataExpired();
  }

  boolean hasExpiredAttachments() {
    return event != null
        && attachments != null
        && ExpiredContent.lacksAttachments(event, attachments);
  }

  /** Whether the order's address was corrected after the last attempt, and before this time. */
  boolean wasCorrectedBefore(Instant time) {
    if (stored == null || !isForCustomer()) {
      return false;
    }
    Instant attempted =
        requireNonNullElse(
            stored.sentAt(),
            records
                .deadLetterOf(stored.eventId())
                .map(DeadLetter::lastFailedAt)
                .orElse(stored.receivedAt()));
    return activity.corrections().stream()
        .map(OrderActivity.Correction::correctedAt)
        .anyMatch(at -> at.isAfter(attempted) && at.isBefore(time));
  }

  boolean wasCorrectedSince() {
    return wasCorrectedBefore(Instant.MAX);
  }

  boolean isRedirected() {
    return stored != null && records.isRedirected(stored);
  }

  /** A resend needs an address, and that of a redirected email is stored only masked. */
  boolean canBeResentWithoutAddress() {
    return event != null && !isCopy() && !isRedirected();
  }

  /** The dead letter of an email that the provider has not accepted still holds that email. */
  Optional<DeadLetter> replayableDeadLetter() {
    return openDeadLetter().filter(open -> !open.cause().isReported());
  }
}
