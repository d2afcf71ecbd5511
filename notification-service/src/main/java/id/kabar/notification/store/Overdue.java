package id.kabar.notification.store;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The events or emails that have waited too long at one place.
 *
 * @param since when the oldest began to wait; null if there is none
 */
public record Overdue(long count, @Nullable Instant since) {}
