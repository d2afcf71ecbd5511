package id.kabar.notification.recovery.redelivery;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy.Decision;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy.Intent;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.StoredEmail;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Sends one email again at a person's request: once per key, as {@link RedeliveryPolicy} decides,
 * and within the limits. Otherwise it throws {@link RedeliveryRejected}.
 */
@Component
public class Redeliveries {

  private final LockedEmails locked;
  private final ResendLimits limits;
  private final Resends resends;
  private final ReplayQueue replays;
  private final FailedCalls failedCalls;

  Redeliveries(
      LockedEmails locked,
      ResendLimits limits,
      Resends resends,
      ReplayQueue replays,
      FailedCalls failedCalls) {
    this.locked = locked;
    this.limits = limits;
    this.resends = resends;
    this.replays = replays;
    this.failedCalls = failedCalls;
  }

  /**
   * Sends one more email of the event that this email belongs to; without an email, the receipt.
   */
  public void resend(@Nullable UUID email, RedeliveryRequest request) {
    resend(email, request.to(), request);
  }

  /**
   * The same once {@code request.to()} has become the order's address. The email goes to the
   * order's address even if another correction has replaced that one.
   */
  public void resendAfterCorrection(@Nullable UUID email, RedeliveryRequest request) {
    resend(email, null, request);
  }

  private void resend(@Nullable UUID email, @Nullable String to, RedeliveryRequest request) {
    locked.withEvents(
        request.order(),
        email,
        emails -> email != null && stopRetriesAtOldAddress(named(emails, email), request),
        emails ->
            carryOut(
                email == null ? receipt(emails) : named(emails, email),
                Intent.RESEND,
                to,
                request));
  }

  /** With {@code toCustomer}, it goes to the customer, even if it went to a one-off address. */
  public void sendAgain(
      UUID email, boolean acceptDuplicate, boolean toCustomer, RedeliveryRequest request) {
    Intent intent = acceptDuplicate ? Intent.SEND_AGAIN_DESPITE_DOUBT : Intent.SEND_AGAIN;
    locked.withEvents(
        request.order(),
        email,
        emails -> stopRetriesAtOldAddress(LockedEmails.find(emails, email), request),
        emails -> {
          EmailFacts found = LockedEmails.find(emails, email);
          String to = toCustomer ? RedeliveryPolicy.customersAddress(found) : request.to();
          carryOut(found, intent, to, request);
        });
  }

  /** A new address replaces the one that is being retried after a shared refusal. */
  private boolean stopRetriesAtOldAddress(EmailFacts email, RedeliveryRequest request) {
    OrderEvent event = email.event();
    // A repeated request would stop its own resend.
    if (request.to() == null || event == null || limits.wasCarriedOut(email, request.key())) {
      return false;
    }
    return failedCalls.stopRetries(
        email.records().emailsAbout(event).stream().map(StoredEmail::eventId).toList());
  }

  private void carryOut(
      EmailFacts email, Intent intent, @Nullable String to, RedeliveryRequest request) {
    if (limits.wasCarriedOut(email, request.key())) {
      return;
    }
    limits.requireUnusedKey(request.key());
    switch (RedeliveryPolicy.decide(email, intent, to)) {
      case Decision.Reject(Obstacle obstacle) -> throw new RedeliveryRejected(obstacle, email);
      case Decision.Replay(DeadLetter deadLetter) -> {
        limits.requireCapacity(request.order(), List.of(requireNonNull(email.stored())));
        if (!replays.replayOne(deadLetter, request.operator(), request.reason())) {
          throw new RedeliveryRejected(Obstacle.ALREADY_SENT_AGAIN);
        }
        limits.recordReplay(request.key(), deadLetter);
      }
      case Decision.SendNew decision -> {
        limits.requireCapacity(request.order(), email.records().emailsAbout(decision.event()));
        resends.enqueue(decision, request);
      }
    }
  }

  private static EmailFacts receipt(List<EmailFacts> emails) {
    return firstOf(emails, event -> event.type().equals(EventTypes.RECEIPT))
        .orElseThrow(() -> new RedeliveryRejected(Obstacle.NO_RECEIPT));
  }

  /** A requested email is also found by the id that order-service gave it. */
  private static EmailFacts named(List<EmailFacts> emails, UUID id) {
    return firstOf(emails, event -> id.equals(event.eventId()) || id.equals(event.emailId()))
        .orElseGet(() -> LockedEmails.find(emails, id));
  }

  private static Optional<EmailFacts> firstOf(
      List<EmailFacts> emails, Predicate<OrderEvent> event) {
    return emails.stream()
        .filter(each -> !each.isCopy() && each.event() != null && event.test(each.event()))
        .findFirst();
  }
}
