package id.kabar.notification.inbox;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How many emails to claim, and what the claim means.
 *
 * @param lifetime after which another instance may take the claim over
 * @param sendingThrough null if the caller uses {@link Claims#markMayBeSent} before it sends;
 *     otherwise the claim itself records that this provider may have the email, which saves a
 *     statement per email where idempotency keys make a repeat safe
 */
public record ClaimRequest(int limit, Duration lifetime, @Nullable String sendingThrough) {

  static final ClaimRequest NONE = new ClaimRequest(0, Duration.ZERO, null);

  private static final String INSTANCE =
      "notification-service:" + ProcessHandle.current().pid() + "/";

  static String newToken() {
    return INSTANCE + UUID.randomUUID();
  }

  Map<String, Object> parameters(String token) {
    return new HashMap<>(
        Map.of(
            "limit",
            limit,
            "lifetime",
            lifetime.toString(),
            "claim",
            token,
            "through",
            Objects.requireNonNullElse(sendingThrough, "")));
  }
}
