package id.kabar.notification.status;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.support.addresses.Reasons;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Everything that this service has stored about the emails of one order, or about a standalone
 * email.
 */
public record OrderRecords(
    List<StoredEmail> emails,
    List<DeadLetter> deadLetters,
    List<Attempt> attempts,
    List<Action> actions,
    List<Report> reports,
    List<Loss> losses) {

  /**
   * A failed attempt.
   *
   * @param recipientHash null without a call, after a crash, and from versions up to 0.14.0
   */
  public record Attempt(
      UUID eventId,
      int number,
      Instant at,
      Cause cause,
      @Nullable FailureReason reason,
      String detail,
      @Nullable String provider,
      boolean outcomeUnknown,
      @Nullable Short recipientHash) {

    public Situation situation() {
      return outcomeUnknown ? Situation.OUTCOME_UNKNOWN : Situation.ofFailure(cause, detail);
    }
  }

  /** An entry in the audit trail of a dead letter. */
  public record Action(
      @Nullable UUID eventId,
      long deadLetterId,
      Instant at,
      String operator,
      String action,
      @Nullable String reason) {

    public Action {
      reason = Reasons.maskedOrNull(reason);
    }
  }

  /**
   * A provider's delivery report.
   *
   * @param evidence whether it marked the email sent
   * @param standingFailure whether it reports a failure that no delivery has followed
   */
  public record Report(
      String id,
      UUID eventId,
      Instant at,
      String kind,
      @Nullable String detail,
      Instant receivedAt,
      boolean evidence,
      boolean standingFailure) {}

  /**
   * An event that reconciliation found missing; {@code recoveredAt} is null until it is recovered.
   */
  public record Loss(UUID eventId, String type, Instant statusAt, @Nullable Instant recoveredAt) {}

  /** A payment of version 0.1.0 has no event id, and is matched by its type. */
  public boolean isMissing(OrderEvent event) {
    return losses.stream()
        .filter(each -> each.recoveredAt() == null)
        .anyMatch(
            each ->
                event.eventId() == null
                    ? each.type().equals(event.type())
                    : each.eventId().equals(event.eventId()));
  }

  public boolean isEmpty() {
    return emails.isEmpty() && deadLetters.isEmpty();
  }

  public Optional<StoredEmail> email(UUID id) {
    return emails.stream().filter(each -> each.eventId().equals(id)).findFirst();
  }

  /**
   * Returns the event whose content an email has; for a resend or the shop's copy, the original's.
   * A requested email is also found by the id that order-service gave it.
   */
  public Optional<OrderEvent> eventOf(UUID email, List<OrderEvent> events) {
    UUID id = email(email).map(StoredEmail::copyOf).orElse(email);
    StoredEmail stored = email(id).orElse(null);
    return events.stream()
        .filter(
            event ->
                stored == null
                    ? id.equals(event.eventId()) || id.equals(event.emailId())
                    : stored.isAbout(event))
        .findFirst();
  }

  public boolean isSuperseded(@Nullable UUID email) {
    return emails.stream().anyMatch(each -> each.eventId().equals(email) && each.superseded());
  }

  /** The original email for the event and its resends, the oldest first. */
  public List<StoredEmail> emailsAbout(OrderEvent event) {
    return emails.stream().filter(each -> each.isAbout(event)).toList();
  }

  public boolean hasResend(OrderEvent event, UUID key) {
    return emailsAbout(event).stream()
        .anyMatch(each -> each.eventId().equals(key) && each.resentAt() != null);
  }

  /**
   * Whether it is a resend to another address than its event had; that address is stored only
   * masked. Of an older version's resends, only replays are known not to be redirected.
   */
  public boolean isRedirected(StoredEmail email) {
    if (email.redirected() != null) {
      return email.redirected();
    }
    return email.resentAt() != null
        && emails.stream().noneMatch(each -> each.replayId().equals(email.eventId()));
  }

  Optional<StoredEmail> resendAfter(StoredEmail email) {
    return emails.stream()
        .dropWhile(each -> !each.eventId().equals(email.eventId()))
        .skip(1)
        .filter(each -> each.resentAt() != null && each.hasSameEventAs(email))
        .findFirst();
  }

  /** An unreadable record is attributed to an event by its headers. */
  public Stream<DeadLetter> unreadable(OrderEvent event) {
    return unreadable(event.eventId(), event.type());
  }

  public Stream<DeadLetter> unreadable(@Nullable UUID eventId, String type) {
    return deadLetters.stream()
        .filter(deadLetter -> deadLetter.eventId() == null)
        .filter(
            deadLetter -> {
              Headers headers = StoredHeaders.read(deadLetter.headers());
              return type.equals(EventTypes.RECEIPT)
                  ? StoredHeaders.type(headers).equals(type)
                  : String.valueOf(eventId).equals(StoredHeaders.text(headers, "ce_id"));
            });
  }

  public Optional<DeadLetter> deadLetterOf(UUID email) {
    return deadLetters.stream().filter(each -> email.equals(each.eventId())).findFirst();
  }

  List<Attempt> attemptsOf(@Nullable UUID email) {
    return attempts.stream().filter(each -> each.eventId().equals(email)).toList();
  }

  /** Whether the email has failed because its address does not exist, even if it is closed. */
  boolean failedAtUnknownAddress(StoredEmail email) {
    Optional<Situation> failure =
        email.sentAt() == null
            ? deadLetterOf(email.eventId()).map(it -> Situation.ofFailure(it.cause(), it.detail()))
            : outcome(email.eventId())
                .filter(Report::standingFailure)
                .map(Report::detail)
                .map(detail -> Situation.ofFailure(Cause.BOUNCED, detail));
    return failure.orElse(null) == Situation.ADDRESS_UNKNOWN;
  }

  /**
   * The report that decides what became of a sent email: a bounce, another failure, or a delivery.
   */
  Optional<Report> outcome(UUID email) {
    List<Report> own = reports.stream().filter(each -> each.eventId().equals(email)).toList();
    return own.stream()
        .filter(Report::standingFailure)
        .min(Comparator.comparing(each -> !each.kind().equals("BOUNCED")))
        .or(() -> own.stream().filter(each -> each.kind().equals("DELIVERED")).findFirst());
  }
}
