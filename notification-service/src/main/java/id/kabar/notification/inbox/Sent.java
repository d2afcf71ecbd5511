package id.kabar.notification.inbox;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The provider accepted the email.
 *
 * @param at by {@link System#nanoTime()}
 * @param warnings for its history; without personal data
 * @param recipientHash of the address that the call used
 */
public record Sent(
    ClaimedEmail email,
    String provider,
    String messageId,
    long at,
    List<String> warnings,
    boolean senderReplaced,
    @Nullable Short recipientHash)
    implements Result {

  public Sent(ClaimedEmail email, String provider, String messageId, long at) {
    this(email, provider, messageId, at, List.of(), false, null);
  }

  public Sent withWarnings(List<String> found, boolean replaced) {
    return new Sent(email, provider, messageId, at, found, replaced, recipientHash);
  }

  @Override
  public Sent withRecipient(short hash) {
    return new Sent(email, provider, messageId, at, warnings, senderReplaced, hash);
  }
}
