package id.kabar.orders.operations.feed;

import java.time.Instant;
import java.util.UUID;

/**
 * An entry of the feed. It contains no customer data.
 *
 * @param orderId the order's id, or that of an email without an order
 * @param type the CloudEvents type, such as {@code id.kabar.OrderPaid.v1}
 */
record FeedEvent(UUID eventId, UUID orderId, String type, Instant occurredAt, State state) {

  /** Whether the event has left the outbox, and how. */
  enum State {
    UNPUBLISHED,
    PUBLISHED,
    DISCARDED
  }
}
