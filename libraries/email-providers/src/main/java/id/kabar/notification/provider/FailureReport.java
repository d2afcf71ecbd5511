package id.kabar.notification.provider;

import id.kabar.support.addresses.Reasons;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a failed call. The provider reports it; the failure policy decides what follows.
 *
 * @param status the HTTP status or SMTP reply code; null if there was no response
 * @param enhancedStatus an RFC 3463 code such as {@code 5.1.1}, or an HTTP API's error name
 * @param text the server's text, or the cause if there was no response; may contain addresses
 * @param retryAfter the pause that the provider requested
 * @param hint the provider's own classification, which overrides the policy's rules
 * @param settings the settings to check if the failure concerns the account
 */
public record FailureReport(
    Stage stage,
    @Nullable Integer status,
    @Nullable String enhancedStatus,
    String text,
    @Nullable Duration retryAfter,
    @Nullable FailureKind hint,
    @Nullable String settings) {

  private static final int MAX_TEXT_LENGTH = 2_000;
  private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Cc}\\p{Cs}]+");
  private static final Pattern ENHANCED_STATUS =
      Pattern.compile("^#?([245]\\.\\d{1,3}\\.\\d{1,3})(?![.\\d])");

  /** Reduces the text to one line of bounded length that PostgreSQL can store. */
  public FailureReport {
    if (text.length() > MAX_TEXT_LENGTH) {
      // Cut between words: half an address would escape masking.
      text = text.substring(0, Math.max(0, text.lastIndexOf(' ', MAX_TEXT_LENGTH - 1))) + "…";
    }
    text = WHITESPACE.matcher(text).replaceAll(" ").strip();
  }

  /** An SMTP reply of one or more lines, with or without the code; parses the enhanced status. */
  public static FailureReport smtp(Stage stage, int code, String reply) {
    String text = reply.strip().replaceAll("(?m)^" + code + "(?:[ -]|$)", "");
    Matcher matcher = ENHANCED_STATUS.matcher(text);
    String enhanced = matcher.find() ? matcher.group(1) : null;
    if (enhanced != null) {
      text = text.replaceAll("(?m)^#?" + Pattern.quote(enhanced), "");
    }
    return new FailureReport(stage, code, enhanced, text, null, null, null);
  }

  /** An HTTP response other than 2xx. */
  public static FailureReport http(int status, @Nullable String errorName, String text) {
    String name = errorName == null ? "" : WHITESPACE.matcher(errorName).replaceAll(" ").strip();
    return new FailureReport(
        Stage.HTTP_REQUEST, status, name.isEmpty() ? null : name, text, null, null, null);
  }

  /** A timeout, a lost connection or a local error. */
  public static FailureReport noResponse(Stage stage, String cause) {
    return new FailureReport(stage, null, null, cause, null, null, null);
  }

  public FailureReport withRetryAfter(@Nullable Duration pause) {
    return new FailureReport(stage, status, enhancedStatus, text, pause, hint, settings);
  }

  public FailureReport withHint(@Nullable FailureKind kind) {
    return new FailureReport(stage, status, enhancedStatus, text, retryAfter, kind, settings);
  }

  public FailureReport withSettings(@Nullable String names) {
    return new FailureReport(stage, status, enhancedStatus, text, retryAfter, hint, names);
  }

  public FailureReport withText(String other) {
    return new FailureReport(stage, status, enhancedStatus, other, retryAfter, hint, settings);
  }

  /** Whether a mail server has permanently rejected the credentials. */
  public boolean rejectsLogin() {
    return stage == Stage.LOGIN && status != null && status >= 500;
  }

  /** Stage, codes and text, including addresses: only for the operator who made the call. */
  public String describe() {
    String codes = status + (enhancedStatus == null ? "" : " " + enhancedStatus);
    if (stage == Stage.HTTP_REQUEST) {
      return status == null ? text : "HTTP " + codes + (text.isEmpty() ? "" : ": " + text);
    }
    return (status == null ? text : "SMTP " + codes + " " + text).strip() + " " + stage.tag();
  }

  /** As {@link #describe()} with addresses masked: for logs, history and status. */
  public String masked() {
    return Reasons.masked(describe());
  }

  @Override
  public String toString() {
    return masked();
  }
}
