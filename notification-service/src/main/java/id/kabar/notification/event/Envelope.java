package id.kabar.notification.event;

import java.util.UUID;

/**
 * An event as the queue carries it. Only the kind of email that {@code type} selects interprets its
 * content.
 *
 * @param eventId identifies the email, and is its idempotency key
 * @param orderId the id of its order, or the email's own id for a standalone email
 * @param type the CloudEvents type, such as {@code id.kabar.OrderPaid.v1}; for a requested email,
 *     followed by a slash and its kind
 * @param data the event as JSON
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Envelope(UUID eventId, UUID orderId, String type, byte[] data) {}
