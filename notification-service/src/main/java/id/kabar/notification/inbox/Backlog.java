package id.kabar.notification.inbox;

import java.time.Duration;

/**
 * The emails in the inbox. Replayed dead letters count toward neither duration.
 *
 * @param oldest the age of the oldest email
 * @param overdue the longest time that an email has been due without being claimed
 */
public record Backlog(long emails, Duration oldest, Duration overdue) {}
