package id.kabar.notification.sending.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.support.addresses.Reasons;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the sending state that all instances share.
 *
 * @param reason null while sending is active
 * @param since when sending was suspended
 * @param refusal how the provider rejected the account, and which settings to check
 * @param quota whether the account's quota is spent
 * @param lastFailure the response that suspended sending, with addresses masked
 * @param outage time since the provider first failed; null once it has accepted an email
 * @param throttled the remaining pause for a quota or rate limit
 */
public record SendingStatus(
    @JsonProperty("gate") SendingMode mode,
    @Nullable SuspensionReason reason,
    @Nullable Instant since,
    @Nullable String refusal,
    boolean quota,
    @Nullable String lastFailure,
    @JsonIgnore @Nullable Duration outage,
    ManualControl manual,
    @Nullable String manualBy,
    @Nullable String manualReason,
    @JsonIgnore Duration throttled) {

  public SendingStatus {
    manualReason = Reasons.maskedOrNull(manualReason);
  }

  /** What ends a pause. */
  public static final String HOW_TO_RESUME =
      "If a restore has paused it, run `kabar restore FILE --continue` on one server, or `kabar reconcile --finish-restore` on your own database servers. Otherwise run `kabar notifications resume --reason TEXT`.";

  static final SendingStatus ACTIVE =
      new SendingStatus(
          SendingMode.ACTIVE,
          null,
          null,
          null,
          false,
          null,
          null,
          ManualControl.AUTOMATIC,
          null,
          null,
          Duration.ZERO);

  public boolean forced() {
    return manual == ManualControl.FORCED;
  }

  /** The account or quota failure for which sending is suspended, if any. */
  public @Nullable String rejection() {
    return quota ? lastFailure : refusal;
  }

  /** Why sending is suspended, for logs and health. */
  public String describe() {
    return switch (reason) {
      case null -> "sending is active";
      case MANUAL -> "paused by " + manualBy + ": " + manualReason;
      case REFUSED -> "the provider rejects the account: " + refusal;
      case OUTAGE -> withFailure("the provider is unavailable");
      case THROTTLED ->
          withFailure(
              quota ? "the provider's quota is spent" : "the provider's rate quota is exceeded");
    };
  }

  private String withFailure(String summary) {
    return lastFailure == null ? summary : summary + ": " + lastFailure;
  }
}
