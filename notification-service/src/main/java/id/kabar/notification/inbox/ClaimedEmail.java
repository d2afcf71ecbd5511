package id.kabar.notification.inbox;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.provider.conversion.SenderForm;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An email that this instance may send until the claim expires.
 *
 * @param claim the token without which the claim cannot be released
 * @param trace the headers that continue the trace of the event
 * @param failures earlier attempts that count toward the retry limit
 * @param unknown earlier attempts that may have been accepted; null if there is none
 * @param probe whether it tests if the provider has recovered
 * @param shopCopy whether it is the shop's copy of a customer's email
 * @param attachmentBytes an upper bound of the size of its attachments and its message; null if it
 *     has neither
 * @param claimedAt by {@link System#nanoTime()}
 * @param form as earlier attempts left it, because a repeat under an idempotency key must be
 *     identical
 */
public record ClaimedEmail(
    Envelope envelope,
    String claim,
    Map<String, String> trace,
    int failures,
    @Nullable UnknownAttempts unknown,
    boolean probe,
    boolean shopCopy,
    Lane lane,
    @Nullable Long attachmentBytes,
    long claimedAt,
    SenderForm form) {

  public UUID eventId() {
    return envelope.eventId();
  }

  /** A {@link Retry} returns an email to its lane, so a retry of this one moves it. */
  public ClaimedEmail inLargeLane() {
    Lane large = Lane.of(true, lane.isBulk());
    return new ClaimedEmail(
        envelope,
        claim,
        trace,
        failures,
        unknown,
        probe,
        shopCopy,
        large,
        attachmentBytes,
        claimedAt,
        form);
  }
}
