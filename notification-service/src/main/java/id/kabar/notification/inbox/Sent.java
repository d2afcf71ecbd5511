package id.kabar.notification.inbox;

/**
 * The provider accepted the email.
 *
 * @param at by {@link System#nanoTime()}
 */
public record Sent(ClaimedEmail email, String provider, String messageId, long at)
    implements Result {}
