package id.kabar.notification.provider;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The provider did not confirm that it accepted an email. */
public final class EmailNotSent extends RuntimeException {

  private final transient FailureReport report;
  private final @Nullable String advice;

  public EmailNotSent(FailureReport report) {
    this(report, null);
  }

  /** With advice that is more specific than the report's settings, and is never stored. */
  public EmailNotSent(FailureReport report, @Nullable String advice) {
    super(report.masked());
    this.report = report;
    this.advice = advice;
  }

  /** For providers written for version 0.1.0. */
  public EmailNotSent(Failure failure) {
    this(failure.toReport());
  }

  public FailureReport report() {
    return report;
  }

  /** What an operator who tests the provider should check. */
  public @Nullable String whatToCheck() {
    return advice != null ? advice : report.settings();
  }

  /** The same failure with another text in its report. */
  public EmailNotSent withText(String text) {
    return new EmailNotSent(report.withText(text), advice);
  }

  /**
   * The failure type of version 0.1.0, kept so that providers written for it still compile. New
   * code uses {@link FailureReport} and {@link FailureKind}.
   */
  public record Failure(
      Kind kind, String why, @Nullable Integer status, boolean outcomeUnknown, Duration pause) {

    public enum Kind {
      REJECTED,
      DEFERRED,
      CREDENTIALS_REFUSED,
      NOT_AN_API,
      THROTTLED,
      KEY_IN_FLIGHT,
      OTHER_TEXT,
      UNAVAILABLE,
      NOT_CALLED;

      /** The hint for a report. Without the status, UNAVAILABLE may have been accepted. */
      public FailureKind toFailureKind() {
        return switch (this) {
          case REJECTED -> FailureKind.REJECTED;
          case DEFERRED -> FailureKind.DEFERRED;
          case CREDENTIALS_REFUSED, NOT_AN_API -> FailureKind.ACCOUNT;
          case THROTTLED -> FailureKind.RATE_LIMIT;
          case KEY_IN_FLIGHT -> FailureKind.KEY_IN_FLIGHT;
          case OTHER_TEXT -> FailureKind.KEY_CONFLICT;
          case UNAVAILABLE -> FailureKind.UNKNOWN;
          case NOT_CALLED -> FailureKind.BUSY;
        };
      }
    }

    private FailureReport toReport() {
      FailureKind hint =
          switch (kind) {
            case KEY_IN_FLIGHT, OTHER_TEXT -> kind.toFailureKind();
            case UNAVAILABLE -> outcomeUnknown ? FailureKind.UNKNOWN : FailureKind.UNAVAILABLE;
            default -> outcomeUnknown ? FailureKind.UNKNOWN : kind.toFailureKind();
          };
      boolean neverConnected = status == null && hint == FailureKind.UNAVAILABLE;
      Stage stage = neverConnected ? Stage.CONNECT : Stage.HTTP_REQUEST;
      return new FailureReport(stage, status, null, why, pause.isZero() ? null : pause, hint, null);
    }
  }
}
