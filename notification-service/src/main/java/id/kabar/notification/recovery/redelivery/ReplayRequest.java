package id.kabar.notification.recovery.redelivery;

import id.kabar.support.addresses.Reasons;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Who requested a replay, and at what rate.
 *
 * @param filter describes the selection; empty for a single dead letter
 * @param perSecond the maximum rate across all instances
 */
public record ReplayRequest(String by, @Nullable String reason, String filter, int perSecond) {

  public ReplayRequest {
    reason = Reasons.maskedOrNull(reason);
  }

  Duration interval() {
    return Duration.ofSeconds(1).dividedBy(perSecond);
  }
}
