package id.kabar.notification.recovery.reconciliation;

import java.time.Instant;
import java.util.UUID;

/** An event that should cause an email. */
record ExpectedEvent(UUID eventId, UUID orderId, String type, Instant occurredAt) {}
