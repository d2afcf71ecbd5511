package id.kabar.notification.inbox;

import java.util.List;

/**
 * The provider accepted the email.
 *
 * @param at by {@link System#nanoTime()}
 * @param warnings for its history; without personal data
 */
public record Sent(
    ClaimedEmail email,
    String provider,
    String messageId,
    long at,
    List<String> warnings,
    boolean senderReplaced)
    implements Result {

  public Sent(ClaimedEmail email, String provider, String messageId, long at) {
    this(email, provider, messageId, at, List.of(), false);
  }

  public Sent withWarnings(List<String> found, boolean replaced) {
    return new Sent(email, provider, messageId, at, found, replaced);
  }
}
