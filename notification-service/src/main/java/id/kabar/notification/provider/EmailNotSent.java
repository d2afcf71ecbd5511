package id.kabar.notification.provider;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The provider did not confirm that it accepted an email. */
public final class EmailNotSent extends RuntimeException {

  private final transient FailureReport report;
  private final transient Failure failure;

  public EmailNotSent(FailureReport report) {
    this(report, Failure.of(report));
  }

  /** For providers written for version 0.1.0. */
  public EmailNotSent(Failure failure) {
    this(failure.toReport(), failure);
  }

  private EmailNotSent(FailureReport report, Failure failure) {
    super(report.masked());
    this.report = report;
    this.failure = failure;
  }

  public FailureReport report() {
    return report;
  }

  /** For providers written for version 0.1.0; use {@link #report()}. */
  public Failure failure() {
    return failure;
  }

  /**
   * Why a call did not end with an accepted email.
   *
   * @param why for logs and dead letters; never an address, never what the provider wrote
   * @param status what the provider answered; null if it did not, or was not asked
   * @param outcomeUnknown whether the provider may have accepted the email all the same
   * @param pause how long the provider asked to be left alone
   */
  public record Failure(
      Kind kind, String why, @Nullable Integer status, boolean outcomeUnknown, Duration pause) {

    /** Whose fault it is. */
    public enum Kind {
      /** This email will never be accepted. */
      REJECTED,
      /** This email is not accepted for now, others are. */
      DEFERRED,
      /** No email will be accepted until somebody mends the credentials or the sender. */
      CREDENTIALS_REFUSED,
      /** No email will be accepted until somebody mends the address that is called. */
      NOT_AN_API,
      /** Too many calls for now. */
      THROTTLED,
      /** Another call under the same key is still running: of an instance given up for dead. */
      KEY_IN_FLIGHT,
      /** The same key came with another text before, which may have been accepted. */
      OTHER_TEXT,
      /** No email is accepted for now, as far as one call can tell. */
      UNAVAILABLE,
      /** No further call was made: the gate has closed meanwhile. */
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

    private static Failure of(FailureReport report) {
      Integer status = report.status();
      boolean unknown =
          report.stage() == Stage.HTTP_REQUEST
              ? status == null || status == 409 || (status >= 500 && status != 503)
              : status == null && report.stage() == Stage.END_OF_DATA;
      Duration pause = report.retryAfter() == null ? Duration.ZERO : report.retryAfter();
      return new Failure(Kind.UNAVAILABLE, report.masked(), status, unknown, pause);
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

    public static Failure answered(Kind kind, int status, @Nullable Duration pause) {
      String why =
          switch (kind) {
            case REJECTED -> "rejected with " + status;
            case DEFERRED -> "put off with " + status;
            case CREDENTIALS_REFUSED -> "credentials refused with " + status;
            case NOT_AN_API -> "no emails are taken there, it says " + status;
            case THROTTLED -> "throttled with " + status;
            case KEY_IN_FLIGHT -> "the same key is in flight";
            case OTHER_TEXT -> "the same key came with another text before";
            case UNAVAILABLE, NOT_CALLED -> "answered with " + status;
          };
      // 503 says that nothing was done; a gateway's 502 or 504 often hides an accepted email, as
      // any other may
      boolean unknown =
          switch (kind) {
            case KEY_IN_FLIGHT, OTHER_TEXT -> true;
            case UNAVAILABLE -> status != 503 && status != 421;
            default -> false;
          };
      return pause == null || pause.isZero()
          ? new Failure(kind, why, status, unknown, Duration.ZERO)
          : new Failure(kind, why + " for " + pause.toSeconds() + " s", status, unknown, pause);
    }

    public static Failure noAnswer(String why, boolean outcomeUnknown) {
      return new Failure(Kind.UNAVAILABLE, why, null, outcomeUnknown, Duration.ZERO);
    }

    public static Failure notCalled() {
      String why = "the provider is not called for now";
      return new Failure(Kind.NOT_CALLED, why, null, false, Duration.ZERO);
    }

    public Failure withOutcomeUnknown(boolean unknown) {
      return new Failure(kind, why, status, unknown, pause);
    }

    public Failure toMendBy(String settings) {
      return new Failure(kind, why + "; check " + settings, status, outcomeUnknown, pause);
    }

    /** Whether no email will be accepted until somebody mends our settings. */
    public boolean isOurs() {
      return kind == Kind.CREDENTIALS_REFUSED || kind == Kind.NOT_AN_API;
    }

    /** Whether the email was put off by the provider's state, and is not to blame. */
    public boolean postponed() {
      return kind == Kind.NOT_CALLED || pause.isPositive();
    }

    /** Whether to call again at once. */
    public boolean worthAnotherCall() {
      return (kind == Kind.UNAVAILABLE || kind == Kind.THROTTLED) && pause.isZero();
    }

    /** Whether it says that the provider is down. One that says when to come back is not. */
    public boolean countsForBreaker() {
      return isOurs() || worthAnotherCall();
    }
  }
}
