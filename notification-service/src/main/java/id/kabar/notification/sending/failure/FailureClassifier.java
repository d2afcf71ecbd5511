package id.kabar.notification.sending.failure;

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

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decides what a failure concerns, from the provider's report alone. Servers reuse codes (554 5.7.1
 * is a denied sender, a denied recipient or spam), so the text takes part. What no rule recognizes
 * is {@link FailureKind#REJECTED}.
 */
public final class FailureClassifier {

  private static final Predicate<String> NAMES_QUOTA =
      anyOf(
          "quota",
          "\\bcredits\\b",
          "(hourly|daily|monthly|sending|relay)\\b.{0,20}\\blimit",
          "(per|/) ?(hour|day|month)");
  private static final Predicate<String> NAMES_SENDING =
      anyOf(
          "\\b(send(ing|er)?|relay|hourly|daily|monthly|credits|hour|day|month)\\b",
          "(message|e?mail)s? quota",
          "submission");
  private static final Predicate<String> NAMES_RATE =
      anyOf(
          "\\brate(\\b|limit)",
          "throttl",
          "too (many|much) (e?mail|message|request|connection|concurrent)",
          "concurrent connections",
          "too (fast|quickly)");
  private static final Predicate<String> NAMES_FULL_MAILBOX =
      anyOf(
          "(mailbox|inbox)\\b.{0,20}\\b(full|quota|storage)",
          "(user|recipient|reach) (is )?over ?quota");
  private static final Predicate<String> NAMES_ACCOUNT =
      anyOf(
          "sender (address|domain|identity|signature|verif|rejected|denied|(is )?not)",
          "(invalid|unknown|unauthorized|unverified) [`'\"]?(sender|from)",
          "\\bfrom[`'\"]? (address|field|header|parameter|domain)",
          "send ?as ?denied",
          "relay(ing)? (access )?(denied|not)",
          "(unable|permitted|allowed) to relay",
          "client host",
          "helo command",
          "not verified",
          "authenticat",
          "not logged in",
          "api key",
          "starttls",
          "(sending|your account)\\b.{0,20}\\b(paused|suspended|disabled)");
  private static final Predicate<String> NAMES_SENDER =
      anyOf(
          "\\bsender\\b",
          "send ?as",
          "mail ?from",
          "reply.?to",
          "(not |un)verified",
          "identity/",
          "[`'\"]from[`'\"]",
          "\\bfrom(:|[. ](e?mail|name|address|field|header|parameter|domain))",
          "(invalid|send( e?mails?)?) from",
          "domain\\b.{0,60}\\bnot (allowed|authorized|registered)");

  /** Amazon SES does not say which header has the address. */
  private static final Predicate<String> NAMES_ADDRESS_HEADER =
      anyOf(
          "illegal (email )?address",
          "local address",
          "domain (contains|ends|starts)",
          "missing (final|domain|local)",
          "header (syntax|from)",
          "disallowed as");

  private static final Predicate<String> NAMES_SESSION =
      anyOf(
          "authentication (is )?(required|failed)",
          "not (logged in|authenticated)",
          "starttls",
          "client host",
          "\\bhelo\\b",
          "credentials",
          "relay(ing)? (access )?denied",
          "blocked using|bl[ao]cklist",
          "account\\b.{0,20}\\b(paused|suspended|disabled|pending)");
  private static final Predicate<String> NAMES_MAILBOX =
      anyOf(
          "(unknown|no such|invalid|bad|inactive) (user|recipient|mailbox)",
          "(user|mailbox|recipient( address)?) (is )?(unknown|not found|invalid|unavailable|does not)",
          "recipient address rejected: (domain|need fully|undeliverable)",
          "5\\.4\\.1 recipient address rejected",
          "unroute?able address",
          "suppress",
          "[`'\"]to[`'\"] (field|address|parameter|must)");
  private static final Predicate<String> NAMES_SIZE_OR_FILE =
      anyOf(
          "(message|e?mail|file|request|entity|payload)\\b.{0,20}\\btoo (large|big)",
          "(message|e?mail|file) (size|length)",
          "size of (your |the )?(message|e?mail)",
          "attachment",
          "file ?(type|name|extension)",
          "\\bbanned:",
          "content presents a potential.{0,20}security issue");
  private static final Predicate<String> NAMES_GREYLISTING =
      anyOf("gr[ae]y[ -]?list", "4\\.7\\.1:? (please )?try again later");
  private static final Predicate<String> NAMES_KEY_REUSE =
      anyOf("idempoten.{0,80}(reused|used before|already used|another|different)");

  private static final Set<Integer> INVALID_CONTENT = Set.of(400, 415, 422);
  private static final Set<Integer> LOGIN_REPLIES = Set.of(530, 534, 535, 538);

  /** RFC 3463 and RFC 4954, without the class: bad sender address, failed authentication. */
  private static final Set<String> ACCOUNT_STATUSES = Set.of("1.7", "1.8", "7.8", "7.9", "7.11");

  /** Bad destination, disabled or full mailbox, message too large, non-ASCII address. */
  private static final Set<String> MAILBOX_STATUSES =
      Set.of("1.1", "1.2", "1.3", "1.4", "1.6", "1.10", "2.1", "2.2", "2.3", "3.4", "6.7");

  private FailureClassifier() {}

  public static FailureKind classify(FailureReport report) {
    if (report.hint() != null) {
      return report.hint();
    }
    Integer status = report.status();
    if (status == null) {
      return withoutResponse(report.stage());
    }
    String text = textOf(report);
    return report.stage() == Stage.HTTP_REQUEST
        ? http(status, text, report.retryAfter() != null)
        : smtp(report, status, text);
  }

  /** Whether the provider rejects the sender or the reply address, so that another may work. */
  static boolean rejectsSender(FailureReport report) {
    Integer status = report.status();
    String text = textOf(report);
    return status != null
        && Set.of(ACCOUNT, REJECTED).contains(classify(report))
        && !LOGIN_REPLIES.contains(status)
        && !NAMES_SESSION.test(text)
        && (report.stage() == Stage.SENDER
            || (!concernsConnection(report) && NAMES_SENDER.test(text)));
  }

  /** Whether the provider has certainly rejected the email for the sender in its headers. */
  public static boolean rejectsSenderHeaders(FailureReport report) {
    boolean sawHeaders =
        report.stage() == Stage.END_OF_DATA || report.stage() == Stage.HTTP_REQUEST;
    return sawHeaders
        && (rejectsSender(report)
            || (Set.of(ACCOUNT, REJECTED).contains(classify(report))
                && NAMES_ADDRESS_HEADER.test(textOf(report))));
  }

  /** Whether a rejection or deferral names no cause, so that it may concern every email. */
  static boolean isUnexplained(FailureReport report) {
    String text = textOf(report);
    return switch (classify(report)) {
      case REJECTED -> true;
      case DEFERRED -> !namesMailbox(detailOf(report), text) && !NAMES_GREYLISTING.test(text);
      default -> false;
    };
  }

  /** What an unexplained failure means once several recipients have got it. */
  static FailureKind classifyCommon(FailureReport report) {
    return NAMES_QUOTA.test(textOf(report)) ? QUOTA : ACCOUNT;
  }

  /** Whether the call failed before the provider saw the recipient, so no email can be at fault. */
  static boolean concernsConnection(FailureReport report) {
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

  private static FailureKind http(int status, String text, boolean retryAfter) {
    if (status == 503 || status == 408 || status == 425) {
      return retryAfter ? RATE_LIMIT : UNAVAILABLE;
    }
    if (status >= 500 || status < 300) {
      return UNKNOWN; // a gateway's 502 or 504 often hides an accepted email
    }
    if (status < 400) {
      return ACCOUNT; // redirects are not followed
    }
    if (NAMES_KEY_REUSE.test(text) && status != 409) {
      return KEY_CONFLICT;
    }
    // Before the other rules, because the text may quote a file name such as quota.exe.
    if (status == 413 || (INVALID_CONTENT.contains(status) && NAMES_SIZE_OR_FILE.test(text))) {
      return RECIPIENT;
    }
    if (NAMES_QUOTA.test(text) && !NAMES_FULL_MAILBOX.test(text) && status != 409) {
      return QUOTA;
    }
    return switch (status) {
      case 401, 402, 403, 404, 405, 407 -> ACCOUNT;
      case 409 -> KEY_IN_FLIGHT;
      case 420, 429 -> RATE_LIMIT;
      default -> {
        if (NAMES_ACCOUNT.test(text)) {
          yield ACCOUNT;
        }
        yield NAMES_MAILBOX.test(text) || NAMES_FULL_MAILBOX.test(text) ? RECIPIENT : REJECTED;
      }
    };
  }

  private static FailureKind smtp(FailureReport report, int code, String text) {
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
    if (permanent && !early && NAMES_SIZE_OR_FILE.test(text)) {
      return RECIPIENT;
    }
    if (report.stage() == Stage.RECIPIENT
        && namesMailbox(detail, text)
        && !NAMES_ACCOUNT.test(text)) {
      return thisEmail;
    }
    // After the data, a full mailbox may be the recipient's or the sender's own.
    if (detail.equals("2.2") && !early && !text.contains("SubmissionQuota")) {
      return permanent ? REJECTED : DEFERRED;
    }
    if ((permanent && detail.equals("4.5")) || namesSendingQuota(text, early)) {
      return QUOTA;
    }
    if (NAMES_RATE.test(text) || (code == 432 && report.stage() != Stage.LOGIN)) {
      return RATE_LIMIT;
    }
    if (code == 421) {
      return UNAVAILABLE;
    }
    if (LOGIN_REPLIES.contains(code)
        || ACCOUNT_STATUSES.contains(detail)
        || NAMES_ACCOUNT.test(text)
        || report.stage() == Stage.LOGIN) {
      return ACCOUNT;
    }
    if (early) {
      return permanent ? ACCOUNT : UNAVAILABLE;
    }
    if (namesMailbox(detail, text)) {
      return thisEmail;
    }
    if (permanent) {
      return REJECTED;
    }
    return detail.startsWith("3.") ? UNAVAILABLE : DEFERRED; // X.3.X: the mail system itself
  }

  /** Once the server knows the recipient, "quota" alone may refer to the recipient's storage. */
  private static boolean namesSendingQuota(String text, boolean beforeRecipient) {
    return NAMES_QUOTA.test(text)
        && !NAMES_FULL_MAILBOX.test(text)
        && (beforeRecipient || NAMES_SENDING.test(text));
  }

  /** Masked, so that a customer named quota@example.com does not match a rule. */
  private static String textOf(FailureReport report) {
    return report.masked().replace('_', ' ');
  }

  /** The enhanced status without its class. */
  private static String detailOf(FailureReport report) {
    return Objects.toString(report.enhancedStatus(), "").replaceFirst("^\\d\\.", "");
  }

  private static boolean namesMailbox(String detail, String text) {
    return MAILBOX_STATUSES.contains(detail)
        || NAMES_MAILBOX.test(text)
        || NAMES_FULL_MAILBOX.test(text);
  }

  private static Predicate<String> anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns), Pattern.CASE_INSENSITIVE).asPredicate();
  }
}
