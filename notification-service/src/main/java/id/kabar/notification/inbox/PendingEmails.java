package id.kabar.notification.inbox;

/**
 * The emails that this service will send automatically, which people see as waiting.
 *
 * @param deadLetters those of them that are not in the inbox
 * @param oldestMillis since the oldest was first received
 */
public record PendingEmails(long emails, long deadLetters, long oldestMillis) {}
