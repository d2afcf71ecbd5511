package id.kabar.notification.provider;

import static id.kabar.notification.provider.FailureKind.ACCOUNT;
import static id.kabar.notification.provider.FailureKind.DEFERRED;
import static id.kabar.notification.provider.FailureKind.KEY_CONFLICT;
import static id.kabar.notification.provider.FailureKind.KEY_IN_FLIGHT;
import static id.kabar.notification.provider.FailureKind.QUOTA;
import static id.kabar.notification.provider.FailureKind.RATE_LIMIT;
import static id.kabar.notification.provider.FailureKind.RECIPIENT;
import static id.kabar.notification.provider.FailureKind.REJECTED;
import static id.kabar.notification.provider.FailureKind.UNAVAILABLE;
import static id.kabar.notification.provider.FailureKind.UNKNOWN;

import java.util.Objects;
import java.util.Set;

/**
 * Decides what a failure concerns, from the provider's report alone. Servers reuse codes (554 5.7.1
 * is a denied sender, a denied recipient or spam), so its {@link Meaning} takes part. What no rule
 * recognizes is {@link FailureKind#REJECTED}. Not part of the plugins' API.
 */
public final class FailureClassifier {

  private static final Set<Integer> INVALID_CONTENT = Set.of(400, 415, 422);
  public static final Set<Integer> LOGIN_REPLIES = Set.of(530, 534, 535, 538);

  private FailureClassifier() {}

  public static FailureKind classify(FailureReport report) {
    return classify(report, new Reply(report.describe()));
  }

  public static FailureKind classify(FailureReport report, Reply reply) {
    if (report.hint() != null) {
      return report.hint();
    }
    Integer status = report.status();
    if (status == null) {
      return withoutResponse(report.stage());
    }
    return report.stage() == Stage.HTTP_REQUEST
        ? http(status, reply, report.retryAfter() != null)
        : smtp(report, status, reply);
  }

  /** Whether the call failed before the provider saw the recipient, so no email can be at fault. */
  public static boolean concernsConnection(FailureReport report) {
    return switch (report.stage()) {
      case CONNECT, TLS, LOGIN, SENDER -> true;
      case HTTP_REQUEST -> Objects.equals(report.status(), 401);
      case PREPARE, RECIPIENT, DATA, END_OF_DATA -> false;
    };
  }

  private static FailureKind withoutResponse(Stage stage) {
    return switch (stage) {
      case PREPARE -> RECIPIENT;
      case TLS -> ACCOUNT;
      case END_OF_DATA, HTTP_REQUEST -> UNKNOWN;
      case CONNECT, LOGIN, SENDER, RECIPIENT, DATA -> UNAVAILABLE;
    };
  }

  private static FailureKind http(int status, Reply reply, boolean retryAfter) {
    if (status == 503 || status == 408 || status == 425) {
      return retryAfter ? RATE_LIMIT : UNAVAILABLE;
    }
    if (status >= 500 || status < 300) {
      return UNKNOWN; // a gateway's 502 or 504 often hides an accepted email
    }
    if (status < 400) {
      return ACCOUNT; // redirects are not followed
    }
    if (reply.names(Meaning.KEY_REUSED) && status != 409) {
      return KEY_CONFLICT;
    }
    // Before the other rules, because the text may quote a file name such as quota.exe.
    if (status == 413 || (INVALID_CONTENT.contains(status) && reply.names(Meaning.SIZE_OR_FILE))) {
      return RECIPIENT;
    }
    if (namesQuota(reply) && reply.meaning() != Meaning.MAILBOX_FULL && status != 409) {
      return QUOTA;
    }
    return switch (status) {
      case 401, 402, 403, 404, 405, 407 -> ACCOUNT;
      case 409 -> KEY_IN_FLIGHT;
      case 420, 429 -> RATE_LIMIT;
      default -> {
        if (namesAccount(reply)) {
          yield ACCOUNT;
        }
        yield concernsOneEmail(reply) ? RECIPIENT : REJECTED;
      }
    };
  }

  private static FailureKind smtp(FailureReport report, int code, Reply reply) {
    if (code < 400 || code > 599) {
      return withoutResponse(report.stage()); // not a rejection, so it proves nothing
    }
    boolean permanent = code >= 500;
    boolean early = concernsConnection(report);
    String detail = detailOf(report);
    FailureKind thisEmail = permanent ? RECIPIENT : DEFERRED;
    // MAIL FROM announces the size and SMTPUTF8, so these two can arrive before the recipient.
    if (detail.equals("3.4") || detail.equals("6.7")) {
      return thisEmail;
    }
    if (permanent && !early && reply.names(Meaning.SIZE_OR_FILE)) {
      return RECIPIENT;
    }
    if (report.stage() == Stage.RECIPIENT && concernsOneEmail(reply)) {
      return thisEmail;
    }
    // After the data, a full mailbox may be the recipient's or the sender's own.
    if (detail.equals("2.2") && !early && reply.meaning() != Meaning.SENDING_LIMIT) {
      return permanent ? REJECTED : DEFERRED;
    }
    if ((permanent && detail.equals("4.5")) || namesSendingQuota(reply, early)) {
      return QUOTA;
    }
    if (reply.names(Meaning.RATE_LIMIT, Meaning.RATE)
        || (code == 432 && report.stage() != Stage.LOGIN)) {
      return RATE_LIMIT;
    }
    if (code == 421) {
      return UNAVAILABLE;
    }
    if (!permanent && !early && reply.names(Meaning.GREYLISTING)) {
      return DEFERRED;
    }
    if (LOGIN_REPLIES.contains(code) || namesAccount(reply) || report.stage() == Stage.LOGIN) {
      return ACCOUNT;
    }
    if (early) {
      return permanent ? ACCOUNT : UNAVAILABLE;
    }
    if (concernsOneEmail(reply)) {
      return thisEmail;
    }
    if (permanent) {
      return REJECTED;
    }
    return detail.startsWith("3.") ? UNAVAILABLE : DEFERRED; // X.3.X: the mail system itself
  }

  /** Once the server knows the recipient, "quota" alone may refer to the recipient's storage. */
  private static boolean namesSendingQuota(Reply reply, boolean beforeRecipient) {
    return beforeRecipient
        ? namesQuota(reply)
        : reply.names(Meaning.SENDING_LIMIT, Meaning.SENDERS_QUOTA) && !concernsOneEmail(reply);
  }

  public static boolean namesQuota(Reply reply) {
    return reply.names(Meaning.SENDING_LIMIT, Meaning.QUOTA);
  }

  private static boolean namesAccount(Reply reply) {
    return reply.names(Meaning.ACCOUNT, Meaning.PASSWORDS_DISABLED, Meaning.SENDER_REJECTED);
  }

  /** The enhanced status without its class. */
  private static String detailOf(FailureReport report) {
    return Objects.toString(report.enhancedStatus(), "").replaceFirst("^\\d\\.", "");
  }

  /** Whether the reply leaves no doubt that other emails would be accepted. */
  public static boolean concernsOneEmail(Reply reply) {
    return reply.meaning() == Meaning.SIZE_OR_FILE
        || (reply.blames(Meaning.Blame.RECIPIENT) && !reply.meaning().isGuess());
  }
}
