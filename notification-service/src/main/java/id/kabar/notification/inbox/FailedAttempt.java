package id.kabar.notification.inbox;

import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * An attempt that did not end with a confirmed acceptance.
 *
 * @param detail for operators: the server's reply, with addresses masked
 * @param provider null if none was called
 * @param providerStatus the HTTP status or SMTP reply code; null without a response
 * @param outcomeUnknown whether the provider may have accepted the email
 * @param reason null if the cause is all that rules need
 * @param recipientHash of the address that it used; null if it made no call
 */
public record FailedAttempt(
    Cause cause,
    String detail,
    @Nullable String provider,
    @Nullable Integer providerStatus,
    boolean outcomeUnknown,
    @Nullable FailureReason reason,
    @Nullable Short recipientHash) {

  public FailedAttempt(
      Cause cause,
      String detail,
      @Nullable String provider,
      @Nullable Integer providerStatus,
      boolean outcomeUnknown,
      @Nullable FailureReason reason) {
    this(cause, detail, provider, providerStatus, outcomeUnknown, reason, null);
  }

  public FailedAttempt(
      Cause cause,
      String detail,
      @Nullable String provider,
      @Nullable Integer providerStatus,
      boolean outcomeUnknown) {
    this(cause, detail, provider, providerStatus, outcomeUnknown, null);
  }

  FailedAttempt withRecipient(short hash) {
    return new FailedAttempt(cause, detail, provider, providerStatus, outcomeUnknown, reason, hash);
  }
}
