package id.kabar.notification.recovery.redelivery;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A person's request to send one email again.
 *
 * @param key the id of a new email; repeating a request with the same key sends nothing
 * @param to another recipient, for this email only
 */
public record RedeliveryRequest(
    UUID order, UUID key, @Nullable String to, String operator, String reason) {

  /** Recorded where a reason is optional. */
  public static final String NO_REASON = "no reason given";
}
