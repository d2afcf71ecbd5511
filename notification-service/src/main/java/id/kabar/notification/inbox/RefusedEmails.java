package id.kabar.notification.inbox;

import java.time.Instant;

/**
 * The emails that are retried after a shared refusal.
 *
 * @param latestAt when the latest was marked. The last 30 seconds are left out, because the first
 *     emails of a series may still be dead letters then.
 */
public record RefusedEmails(long count, Instant latestAt) {}
