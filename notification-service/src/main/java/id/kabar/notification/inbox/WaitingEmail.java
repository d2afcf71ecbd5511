package id.kabar.notification.inbox;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An email in the inbox, without customer data.
 *
 * @param type null for a receipt that version 0.1.0 enqueued
 * @param nextAttemptAt the earliest time, provided that sending is active
 * @param sending whether an instance has claimed it
 */
public record WaitingEmail(
    UUID eventId,
    UUID orderId,
    @Nullable String type,
    Instant since,
    Instant nextAttemptAt,
    int attempts,
    @Nullable String lastFailure,
    boolean sending) {}
