package id.kabar.notification.recovery.redelivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy.Decision;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy.Intent;
import id.kabar.notification.restore.PossiblySentEmails;
import id.kabar.notification.status.Destination;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import id.kabar.support.addresses.StoredAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Replaces emails that have certainly not arrived by new ones. Their ids are derived, so a repeated
 * request sends nothing. A restore may have undone an earlier request with the same id, so {@link
 * PossiblySentEmails} learns since when that id may have been in use.
 */
@Component
public class Replacements {

  private final LockedEmails locked;
  private final ResendLimits limits;
  private final Resends resends;
  private final PossiblySentEmails possiblySent;

  Replacements(
      LockedEmails locked, ResendLimits limits, Resends resends, PossiblySentEmails possiblySent) {
    this.locked = locked;
    this.limits = limits;
    this.resends = resends;
    this.possiblySent = possiblySent;
  }

  /**
   * Sends the emails that may have failed at an earlier address of the customer, or waited for a
   * correction, to the current one, each once per correction. The inbox sends them in the sequence
   * of their events.
   *
   * @return the number of resends to this address since the order has had it, whichever request
   *     queued them; 0 if another correction has already replaced it
   */
  public long afterCorrection(UUID order, StoredAddress address, String operator, String reason) {
    var resent = new AtomicLong();
    locked.withEvents(
        order,
        null,
        emails -> {
          List<Decision.SendNew> due =
              emails.stream()
                  .filter(
                      email ->
                          email.situation() == Situation.ADDRESS_IN_DOUBT
                              || email.mayHaveFailedAtFormerAddress())
                  .map(email -> RedeliveryPolicy.decide(email, Intent.REPLACE, null))
                  .filter(Decision.SendNew.class::isInstance)
                  .map(Decision.SendNew.class::cast)
                  .filter(
                      each ->
                          each.email()
                              .records()
                              .email(correctionKey(order, each.email()))
                              .isEmpty())
                  .toList();
          if (!due.isEmpty()) {
            // Checked once, or an order with more such emails than the limit could never be fixed.
            limits.requireCapacity(order, List.of());
          }
          for (Decision.SendNew each : due) {
            var request =
                new RedeliveryRequest(
                    order, correctionKey(order, each.email()), null, operator, reason);
            possiblySent.remember(request.key(), each.email().progress().at());
            enqueue(each, request);
          }
          String pattern = address.exactPattern();
          resent.set(
              Stream.concat(
                      due.stream().map(Decision.SendNew::email),
                      emails.stream().filter(each -> isResendToCurrentAddress(order, each)))
                  .filter(each -> requireNonNull(each.event()).recipient().matches(pattern))
                  .count());
        });
    return resent.get();
  }

  /** A correction's own resend follows it too closely for the clocks of two services. */
  private static boolean isResendToCurrentAddress(UUID order, EmailFacts email) {
    StoredEmail stored = email.stored();
    return stored != null
        && stored.resentAt() != null
        && email.isForCustomer()
        && ((email.destination() == Destination.CURRENT && !email.precedesCorrection())
            || stored.eventId().equals(correctionKey(order, email)));
  }

  /**
   * Replays a reported failure, whose refusal the caller has overridden if it has one. The resend
   * limits do not apply: each dead letter allows one replay.
   *
   * @return the reason if it was not replayed
   */
  Optional<Refusal> replay(DeadLetter deadLetter, String operator, @Nullable String reason) {
    UUID order = requireNonNull(deadLetter.orderId());
    String why = reason == null ? "replay of dead letter " + deadLetter.id() : reason;
    Intent intent =
        deadLetter.refusal() == Refusal.OUTCOME_UNKNOWN
            ? Intent.SEND_AGAIN_DESPITE_DOUBT
            : Intent.REPLACE;
    try {
      locked.withEvents(
          order,
          null,
          emails -> {
            EmailFacts email = LockedEmails.find(emails, requireNonNull(deadLetter.eventId()));
            if (email.nextActor() == NextActor.NOBODY) { // another request was faster
              throw new RedeliveryRejected(Obstacle.ALREADY_SENT_AGAIN);
            }
            UUID key = requireNonNull(email.stored()).replayId();
            if (intent == Intent.REPLACE) { // otherwise the operator has accepted a duplicate
              possiblySent.remember(key, deadLetter.firstFailedAt());
            }
            enqueue(
                RedeliveryPolicy.decide(email, intent, null),
                new RedeliveryRequest(order, key, null, operator, why));
          });
      return Optional.empty();
    } catch (RedeliveryRejected e) {
      return Optional.of(
          switch (e.obstacle()) {
            case LEDGER_BEING_CHECKED -> throw e; // no fault of this dead letter
            case ALREADY_SENT_AGAIN -> Refusal.NOT_OPEN;
            case PENDING -> Refusal.BEING_REPLAYED;
            default -> Refusal.RECIPIENT_UNKNOWN;
          });
    } catch (OrderLookupFailed e) {
      if (e.isPermanent()) { // a lost order must not stop the other dead letters of a replay
        return Optional.of(Refusal.RECIPIENT_UNKNOWN);
      }
      throw e;
    }
  }

  private void enqueue(Decision decision, RedeliveryRequest request) {
    if (decision instanceof Decision.Reject(Obstacle obstacle)) {
      throw new RedeliveryRejected(obstacle);
    }
    resends.enqueue((Decision.SendNew) decision, request);
  }

  /**
   * The same until the next correction, so a repeated request does not resend a resend that failed.
   */
  private static UUID correctionKey(UUID order, EmailFacts email) {
    OrderEvent event = requireNonNull(email.event());
    if (email.situation() == Situation.ADDRESS_IN_DOUBT) { // confirming an address is no correction
      return UUID.nameUUIDFromBytes(("confirmation:" + email.id()).getBytes(UTF_8));
    }
    Object source = event.type().equals(EventTypes.RECEIPT) ? order : event.eventId();
    String name = "correction:" + email.activity().corrections().size() + ":" + source;
    return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
  }
}
