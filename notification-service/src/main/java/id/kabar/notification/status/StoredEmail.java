package id.kabar.notification.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.support.addresses.Reasons;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the inbox, the ledger and the resend log hold about one email.
 *
 * @param status null if only the resend log has it
 * @param dueAt null unless it is in the inbox
 * @param blocked whether it waits for an earlier email of its order
 * @param warnings what was wrong with it when it was sent, one per line
 * @param originalId for a resend: the email that it repeats; null if that is the receipt
 * @param redirected for a resend: whether its recipient is not its event's; null if not recorded
 * @param superseded whether a later resend has taken its place
 * @param outcomeUnknown whether the provider may have accepted an attempt
 * @param repeatedInDoubt whether it was repeated after an unknown outcome, without a valid
 *     idempotency key
 * @param resendMayBeLost whether it has a reported failure, and a restore may have lost its resend
 * @param attempts how many have begun, including one that is in flight or was accepted
 * @param recipientHash of the accepted call; null if the ledger has not recorded its response
 * @param confirmedBy who confirmed that it arrived
 * @param refusalShared whether it is in the inbox after a refusal that other recipients got too
 * @param discardAudited whether its dead letter is discarded with an audit entry, and not by a
 *     resend
 */
public record StoredEmail(
    UUID eventId,
    String type,
    @Nullable UUID copyOf,
    @Nullable Instant occurredAt,
    @Nullable Instant publishedAt,
    @Nullable Integer originPartition,
    @Nullable Long originOffset,
    Instant receivedAt,
    @Nullable Status status,
    @Nullable Instant dueAt,
    boolean sending,
    boolean blocked,
    @Nullable Instant firstClaimedAt,
    @Nullable Instant sentAt,
    @Nullable String provider,
    @Nullable String messageId,
    @Nullable String warnings,
    @Nullable Instant erasedAt,
    @Nullable Instant expiredAt,
    @Nullable Instant resentAt,
    @Nullable UUID originalId,
    @Nullable String operator,
    @Nullable String reason,
    @Nullable String recipient,
    @Nullable Boolean redirected,
    boolean superseded,
    boolean outcomeUnknown,
    boolean repeatedInDoubt,
    boolean resendMayBeLost,
    int attempts,
    @Nullable Short recipientHash,
    @Nullable String confirmedBy,
    boolean senderReplaced,
    boolean refusalShared,
    boolean discardAudited) {

  public StoredEmail {
    reason = Reasons.maskedOrNull(reason);
  }

  /** The results of the SQL function {@code email_status}. */
  public enum Status {
    QUEUED,
    SENT,
    DEAD_LETTER,
    DISCARDED,
    ERASED
  }

  /**
   * The masked recipient of a resend; null once that was erased or its event's data has expired.
   */
  public @Nullable String shownRecipient(@Nullable OrderEvent event) {
    return Recipient.isErased(recipient) || (event != null && !event.hasPersonalData())
        ? null
        : recipient;
  }

  /** Its stored event has the address that its order had at this time. */
  Instant createdAt() {
    return Objects.requireNonNullElse(resentAt, Objects.requireNonNullElse(occurredAt, receivedAt));
  }

  /** For two emails of one order: whether both are for the same event, or resends of it. */
  boolean hasSameEventAs(StoredEmail other) {
    return copyOf == null
        && other.copyOf == null
        && type.equals(other.type)
        && (type.equals(EventTypes.RECEIPT)
            || Objects.requireNonNullElse(originalId, eventId)
                .equals(Objects.requireNonNullElse(other.originalId, other.eventId)));
  }

  /** Whether this is the email for the event, or a resend of it. */
  public boolean isAbout(OrderEvent event) {
    if (copyOf != null || !EventTypes.plainType(type).equals(event.type())) {
      return false;
    }
    // An order has one payment, whose event id order-service may not know.
    return type.equals(EventTypes.RECEIPT)
        || Objects.requireNonNullElse(originalId, eventId).equals(event.eventId());
  }

  /** The id of the resend that a replay of this email causes. */
  public UUID replayId() {
    return UUID.nameUUIDFromBytes(("replay:" + eventId).getBytes(UTF_8));
  }
}
