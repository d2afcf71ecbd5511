package id.kabar.notification.status;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.bounces.MailboxAction;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.notification.web.MaskedAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one email. Its situation, its advice and the requests of support staff are
 * all decided from this.
 *
 * @param stored null if this service has not received it
 * @param event null if order-service does not have it, or is unavailable
 * @param attachments those of the event; null if they are not known
 */
public record EmailFacts(
    Progress progress,
    @Nullable StoredEmail stored,
    @Nullable OrderEvent event,
    @Nullable List<AttachmentSummary> attachments,
    OrderRecords records,
    OrderActivity activity,
    Instant readAt) {

  /** Null for a payment that version 0.1.0 recorded and this service has no record of. */
  public @Nullable UUID id() {
    return stored != null ? stored.eventId() : event == null ? null : event.eventId();
  }

  /** The dead letter decides for a failed email. Kabar acts on any other until it is finished. */
  public NextActor nextActor() {
    if (isUnreadable()) {
      return NextActor.PERSON;
    }
    if (progress.delay() != null) {
      return NextActor.KABAR;
    }
    return openDeadLetter().map(DeadLetter::nextActor).orElse(NextActor.NOBODY);
  }

  public Situation situation() {
    return Situation.of(this);
  }

  public Optional<DeadLetter> openDeadLetter() {
    return deadLetter().filter(DeadLetter::isUnresolved);
  }

  private Optional<DeadLetter> deadLetter() {
    return Optional.ofNullable(stored).flatMap(email -> records.deadLetterOf(email.eventId()));
  }

  /**
   * Whether support may discard it: it was rejected or has bounced, and no attempt is in doubt. The
   * shop's copy needs an operator, because its address is a setting.
   */
  public boolean canBeHandled() {
    return situation().isRejection() && stored != null && !stored.repeatedInDoubt() && !isCopy();
  }

  /** Why the provider rejected or bounced it, if it was handled and nothing has followed. */
  public Optional<Situation> discardedRejection() {
    return handledRejection().filter(_ -> situation() == Situation.DISCARDED);
  }

  /** Whether a person discarded it after a rejection or a bounce, even if it was resent since. */
  public boolean wasHandled() {
    return handledRejection().isPresent();
  }

  private Optional<Situation> handledRejection() {
    return deadLetter()
        .filter(
            _ ->
                stored != null
                    && stored.discardAudited()
                    && stored.expiredAt() == null
                    && !mayHaveArrived())
        .map(closed -> Situation.ofFailure(closed.cause(), closed.detail()))
        .filter(Situation::isRejection);
  }

  /** The ledger keeps it as sent, and only an erasure discards it without an audit entry. */
  boolean wasErasedAfterReportedFailure() {
    return stored != null
        && !stored.discardAudited()
        && deadLetter().stream()
            .anyMatch(it -> it.state() == DeadLetter.State.DISCARDED && it.cause().isReported());
  }

  /** Whether a receiving server rejected it for the SPF, DKIM or DMARC of the sender's domain. */
  public boolean failedDomainAuthentication() {
    return openDeadLetter().flatMap(open -> BounceReason.of(open.detail())).orElse(null)
        == BounceReason.UNAUTHENTICATED;
  }

  /** Whether Kabar retries it after a shared refusal, so that its address may be wrong. */
  public boolean waitsAfterSharedRefusal() {
    return stored != null && stored.refusalShared() && !stored.sending() && !mayHaveArrived();
  }

  public boolean isCopy() {
    return stored != null && stored.copyOf() != null;
  }

  /** Whether it goes to the address of an order's customer, so that a correction applies to it. */
  public boolean isForCustomer() {
    return event != null && event.isForCustomer() && !isCopy() && !isRedirected();
  }

  /** Whether it repeats an email of an order's customer at another address. */
  public boolean isOneOffResendForCustomer() {
    return event != null && event.isForCustomer() && isRedirected();
  }

  private boolean isUnreadable() {
    return stored == null
        && event != null
        && records.unreadable(event).anyMatch(DeadLetter::isUnresolved);
  }

  boolean isReplaced() {
    return stored != null && stored.dueAt() == null && stored.superseded();
  }

  /** The resend that has taken its place. */
  public Optional<StoredEmail> replacement() {
    return stored == null || !isReplaced() ? Optional.empty() : records.resendAfter(stored);
  }

  boolean hasComplaint() {
    return hasReport(id(), "COMPLAINED");
  }

  public boolean wasDelayed() {
    return hasReport(id(), "DELAYED");
  }

  public boolean hasBounceMessage(MailboxAction action) {
    return records.reports().stream()
        .anyMatch(each -> each.eventId().equals(id()) && action.isOfReport(each.id()));
  }

  /** Whether this is the event's own address, and has marked an email of the event as spam. */
  public boolean hasComplaintAt(@Nullable String address) {
    return event != null
        && event.recipient().equalsIgnoreCase(address)
        && records.emailsAbout(event).stream()
            .filter(each -> !records.isRedirected(each))
            .filter(each -> destinationOf(each) == Destination.CURRENT)
            .anyMatch(each -> hasReport(each.eventId(), "COMPLAINED"));
  }

  /**
   * Whether the event's latest email to the customer has shown that the current address does not
   * exist.
   */
  public boolean isCustomersAddressUnknown() {
    return event != null
        && records.emailsAbout(event).reversed().stream()
            .filter(each -> !records.isRedirected(each))
            .limit(1)
            .filter(each -> destinationOf(each) == Destination.CURRENT)
            .anyMatch(records::failedAtUnknownAddress);
  }

  private boolean hasReport(@Nullable UUID email, String kind) {
    return records.reports().stream()
        .anyMatch(each -> each.eventId().equals(email) && each.kind().equals(kind));
  }

  /** Who confirmed that it arrived. */
  public @Nullable String confirmedBy() {
    return stored == null ? null : stored.confirmedBy();
  }

  /** Whether the provider may have accepted an attempt, although none is recorded as sent. */
  public boolean mayHaveArrived() {
    return stored != null
        && stored.sentAt() == null
        && (stored.outcomeUnknown()
            || openDeadLetter().filter(open -> open.cause() == Cause.OUTCOME_UNKNOWN).isPresent());
  }

  /** Whether sending it again needs a confirmation. */
  public boolean risksDuplicate() {
    return hasAttemptInDoubt()
        || (stored != null && stored.resendMayBeLost() && !situation().isSuccess());
  }

  /**
   * Whether one of its own attempts may have arrived. A bounce names only the event id, so it
   * cannot show that both copies of a repeated email have failed.
   */
  public boolean hasAttemptInDoubt() {
    return mayHaveArrived()
        || (stored != null && stored.repeatedInDoubt() && !isUnsent() && !situation().isSuccess());
  }

  public boolean isErased() {
    return progress.state() == EmailState.ERASED
        || (event != null && Recipient.isErased(event.recipient()));
  }

  /**
   * An erasure removes the doubt from the ledger, so this reads the attempts and the dead letter.
   */
  public Optional<Situation> failureBeforeErasure() {
    List<Situation> failures =
        Stream.concat(
                attempts().stream().map(OrderRecords.Attempt::situation),
                deadLetter().map(it -> Situation.ofFailure(it.cause(), it.detail())).stream())
            .toList();
    return isUnsent() && (mayHaveArrived() || failures.contains(Situation.OUTCOME_UNKNOWN))
        ? Optional.of(Situation.OUTCOME_UNKNOWN)
        : failures.reversed().stream().findFirst();
  }

  /** Whether its data or its template had an error, and it has not been sent since. */
  public boolean failedToRender() {
    return isUnsent()
        && deadLetter().stream()
            .anyMatch(
                it -> it.cause() == Cause.POISON || it.reason() == FailureReason.TEMPLATE_FAILED);
  }

  /** Only the inbox's emails can be discarded, and not while the provider receives them. */
  public boolean canBeDiscarded() {
    return stored != null && stored.dueAt() != null && progress.state() == EmailState.WAITING;
  }

  /** Its failed attempts, the oldest first. */
  public List<OrderRecords.Attempt> attempts() {
    return records.attemptsOf(id());
  }

  private boolean isUnsent() {
    return stored != null && stored.sentAt() == null;
  }

  public boolean isSecret() {
    return event != null && event.isSecret();
  }

  /** An expired secret has lost its content, but only a message is private. */
  public boolean isMessage() {
    return isPrivate() || (event != null && event.stored().content() instanceof Content.Message);
  }

  public boolean isPrivate() {
    return event != null && event.stored().isMarkedPrivate();
  }

  public @Nullable Instant expiresAt() {
    return event == null ? null : event.expiresAt();
  }

  /** Whether it is too late to send it, or to send it again. */
  public boolean isExpired() {
    Instant expiry = expiresAt();
    return progress.state() == EmailState.EXPIRED || (expiry != null && !expiry.isAfter(readAt));
  }

  /** When the personal data of its recipient expired; null if it has not. */
  public @Nullable Instant dataExpiredAt() {
    return event == null ? null : event.dataExpiredAt();
  }

  public boolean hasExpiredData() {
    return event != null && event.isDataExpired();
  }

  /** The files of a private message are not listed. They expire with it. */
  public boolean hasExpiredAttachments() {
    return event != null
        && !isPrivate()
        && attachments != null
        && attachments.stream().filter(AttachmentSummary::available).count()
            < event.attachmentCount();
  }

  public Destination destination() {
    return stored == null ? Destination.CURRENT : destinationOf(stored);
  }

  /** For another email of the same event. */
  public Destination destinationOf(StoredEmail email) {
    return address().destinationOf(email, records);
  }

  public boolean wentToCurrentAddress(OrderRecords.Attempt attempt) {
    var call = new RecordedCall(attempt.recipientHash(), attempt.at(), attempt.at());
    return !isForCustomer() || address().destinationOf(call) == Destination.CURRENT;
  }

  /** The masked recipient of a resend, unless it is not known. */
  public @Nullable String resentTo() {
    String queued = stored == null ? null : stored.shownRecipient(event);
    if (stored == null || event == null || queued == null || !isForCustomer()) {
      return queued;
    }
    return switch (destination()) {
      case CURRENT ->
          activity.corrections().isEmpty() ? queued : MaskedAddress.of(event.recipient());
      // With more corrections, it may have gone to an address in between.
      case FORMER -> address().correctionsAfter(stored.createdAt()) <= 1 ? queued : null;
      case EITHER -> null;
    };
  }

  public boolean mayHaveFailedAtFormerAddress() {
    return situation().isRejection()
        && situation().concernsOneAddress()
        && destination() != Destination.CURRENT;
  }

  /** Whether a correction has followed its calls, even one that left the hash unchanged. */
  public boolean precedesCorrection() {
    return stored != null
        && isForCustomer()
        && address().correctionsAfter(RecordedCall.of(stored, records).getFirst().end()) > 0;
  }

  private OrderAddress address() {
    return event == null || !event.isForCustomer()
        ? OrderAddress.NOT_FOLLOWED
        : new OrderAddress(
            event.recipient(),
            activity.corrections().stream().map(OrderActivity.Correction::correctedAt).toList());
  }

  public boolean isRedirected() {
    return stored != null && records.isRedirected(stored);
  }
}
