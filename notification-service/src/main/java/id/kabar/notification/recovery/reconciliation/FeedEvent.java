package id.kabar.notification.recovery.reconciliation;

import java.time.Instant;
import java.util.UUID;

/**
 * An entry of order-service's feed.
 *
 * @param state UNPUBLISHED, PUBLISHED or DISCARDED
 */
record FeedEvent(UUID eventId, UUID orderId, String type, Instant occurredAt, String state) {

  /** The status of this event if the ledger does not have it. */
  EventStatus statusIfNotReceived() {
    return switch (state) {
      case "PUBLISHED" -> EventStatus.UNREAD;
      case "DISCARDED" -> EventStatus.DISCARDED;
      default -> EventStatus.UNPUBLISHED;
    };
  }
}
