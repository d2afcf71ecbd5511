package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import java.util.Objects;

/**
 * The verdict on a failed call, which takes the provider's other recent calls into account.
 *
 * @param kind that of the diagnosis, unless a rejection has turned out to concern the account or
 *     the sender
 */
public record Failure(Diagnosis diagnosis, FailureKind kind, Scope scope, RefusalMark mark) {

  static final String SETTINGS_PREFIX = "; check ";

  /** The rejection of a sender or reply address that only this message has. */
  public static Failure ofOwnSender(Diagnosis diagnosis) {
    return ofSender(diagnosis, "the From and Reply-To of this message");
  }

  static Failure ofBrandSender(Diagnosis diagnosis) {
    return ofSender(
        diagnosis,
        "that the provider accepts from and reply-to in the brand.properties of this email's brand");
  }

  private static Failure ofSender(Diagnosis diagnosis, String settings) {
    return new Failure(
        diagnosis.withSettings(settings),
        FailureKind.ACCOUNT,
        Scope.BY_FAILURE_KIND,
        RefusalMark.NONE);
  }

  /** An unexplained rejection that several recipients in a row have got. */
  static Failure ofCommonRejection(Diagnosis diagnosis, RefusalMark mark) {
    String settings = diagnosis.report().settings();
    String causes =
        "the server's sending limit and the waiting emails' addresses"
            + (settings == null ? "" : ", then " + settings);
    return new Failure(
        mark instanceof RefusalMark.Shared ? diagnosis.withSettings(causes) : diagnosis,
        diagnosis.kindIfCommon(),
        Scope.ALL_EMAILS,
        mark);
  }

  public FailureReport report() {
    return diagnosis.report();
  }

  public boolean affectsAll() {
    return scope == Scope.ALL_EMAILS;
  }

  /**
   * Whether the emails that failed may be at fault after all, and another email can find out at no
   * risk: the provider has seen the recipient, has not accepted the email, and requests no pause.
   */
  public boolean isInDoubt() {
    if (diagnosis.concernsConnection() || retryAfter().isPositive()) {
      return false;
    }
    Integer status = report().status();
    return switch (kind) {
      case ACCOUNT, QUOTA -> true;
      // 421 ends the session, for any recipient.
      case UNAVAILABLE -> report().stage() == Stage.RECIPIENT && status != null && status != 421;
      default -> false;
    };
  }

  /** Whether a mail server has rejected one brand's sender or one recipient with a 4xx reply. */
  boolean isTemporaryAccountFailure() {
    Integer status = report().status();
    return kind == FailureKind.ACCOUNT
        && !affectsAll()
        && !diagnosis.isHttp()
        && status != null
        && status / 100 == 4;
  }

  /** Whether the provider may have accepted the email despite the failure. */
  boolean mayBeAccepted() {
    return kind == FailureKind.UNKNOWN
        || kind == FailureKind.KEY_IN_FLIGHT
        || kind == FailureKind.KEY_CONFLICT;
  }

  /** For history, status and logs. */
  public String detail() {
    return kind == FailureKind.ACCOUNT && report().settings() != null
        ? report().masked() + SETTINGS_PREFIX + report().settings()
        : report().masked();
  }

  /** The pause that the provider requested; zero if none. */
  public Duration retryAfter() {
    return Objects.requireNonNullElse(report().retryAfter(), Duration.ZERO);
  }

  /** The released values of the tag {@code outcome} of the metric {@code notification.email}. */
  public String outcome() {
    return switch (kind) {
      case RECIPIENT, REJECTED -> "rejected";
      case DEFERRED -> "deferred";
      case ACCOUNT -> isWrongEndpoint() ? "notanapi" : "credentialsrefused";
      case QUOTA, RATE_LIMIT -> "throttled";
      case BUSY -> "notcalled";
      case UNAVAILABLE, UNKNOWN -> "unavailable";
      case KEY_IN_FLIGHT -> "keyinflight";
      case KEY_CONFLICT -> "othertext";
    };
  }

  public Cause cause() {
    if (isTemporaryAccountFailure()) {
      return Cause.PROVIDER_UNAVAILABLE; // replayed automatically
    }
    return switch (kind) {
      case RECIPIENT, REJECTED, DEFERRED -> Cause.REJECTED;
      case ACCOUNT -> isWrongEndpoint() ? Cause.REJECTED : Cause.CREDENTIALS_REFUSED;
      case KEY_CONFLICT -> Cause.OUTCOME_UNKNOWN;
      case QUOTA, RATE_LIMIT, BUSY, UNAVAILABLE, UNKNOWN, KEY_IN_FLIGHT ->
          Cause.PROVIDER_UNAVAILABLE;
    };
  }

  private boolean isWrongEndpoint() {
    Integer status = report().status();
    return status != null && (status == 404 || status == 405 || status / 100 == 3);
  }
}
