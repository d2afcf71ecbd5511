package id.kabar.notification.inbox;

import java.time.Duration;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Attempts that a provider may have accepted.
 *
 * @param since the time of the earliest
 * @param ago its age by the database's clock
 * @param count zero if no attempt is recorded, but a restore may have lost one
 * @param provider its identity; null if version 0.1.0 made the attempt
 * @param keyValid whether that provider supports idempotency keys, and the key outlasts this claim
 */
public record UnknownAttempts(
    OffsetDateTime since, Duration ago, int count, @Nullable String provider, boolean keyValid) {}
