package id.kabar.notification.deadletter;

import org.jspecify.annotations.Nullable;

/**
 * An operator's action on one dead letter, or on all that matched a filter.
 *
 * @param job the replay job that it belongs to
 */
public record AuditEntry(
    String operator,
    String action,
    @Nullable Long deadLetter,
    @Nullable String filter,
    int count,
    @Nullable String reason,
    @Nullable Long job) {}
