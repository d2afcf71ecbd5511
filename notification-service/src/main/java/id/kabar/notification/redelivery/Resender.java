package id.kabar.notification.redelivery;

import id.kabar.notification.deadletter.DeadLetter;
import org.jspecify.annotations.Nullable;

/**
 * Replays an email that the provider accepted but did not deliver. It needs a new email: the event
 * is no longer stored, and the provider would treat the old idempotency key as a duplicate.
 */
public interface Resender {

  /**
   * Queues the new email and resolves the dead letter. Repeating the call queues nothing.
   *
   * @return false if the original recipient is no longer known
   */
  boolean replay(DeadLetter deadLetter, String operator, @Nullable String reason);
}
