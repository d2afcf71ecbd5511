package id.kabar.notification.operations.support;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Something that has not happened yet.
 *
 * @param why completes the phrase "Waiting for"
 * @param until the time of the next attempt, if known
 */
record Wait(String why, @Nullable Instant until, @Nullable UUID email) {}
