package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.FailedCall.Sharing;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Reply;
import id.kabar.notification.provider.Stage;

/**
 * What one failed call shows without a comparison with others. Its reply is read once, here, and
 * before a confidential email's words are masked, which may hide what the reply is about.
 *
 * @param report may be stored and logged
 * @param storedReply what a later reader of that report will find; it differs only after masking
 * @param brandSender whether the email has a sender or reply address that only its brand has
 */
public record Diagnosis(
    FailureReport report,
    FailureKind kind,
    Reply reply,
    Reply storedReply,
    Signature signature,
    boolean brandSender) {

  public static Diagnosis of(FailureReport report, boolean brandSender) {
    var reply = new Reply(report.describe());
    FailureKind kind = FailureClassifier.classify(report, reply);
    return new Diagnosis(report, kind, reply, reply, Signature.of(report.masked()), brandSender);
  }

  /** Replaces the text that is stored, and keeps the conclusions. */
  public Diagnosis storedAs(String text) {
    FailureReport stored = report.withText(text);
    return new Diagnosis(stored, kind, reply, new Reply(stored.masked()), signature, brandSender);
  }

  Diagnosis withSettings(String names) {
    return new Diagnosis(
        report.withSettings(names), kind, reply, storedReply, signature, brandSender);
  }

  boolean concernsConnection() {
    return FailureClassifier.concernsConnection(report);
  }

  boolean isHttp() {
    return report.stage() == Stage.HTTP_REQUEST;
  }

  /** Whether a rejection or deferral names no cause, so that it may concern every email. */
  boolean isUnexplained() {
    return switch (kind) {
      case REJECTED -> true;
      case DEFERRED ->
          !FailureClassifier.concernsOneEmail(reply) && !reply.names(Meaning.GREYLISTING);
      default -> false;
    };
  }

  /** What an unexplained failure means once several recipients have got it. */
  FailureKind kindIfCommon() {
    return FailureClassifier.namesQuota(reply) ? FailureKind.QUOTA : FailureKind.ACCOUNT;
  }

  /** When the same reply to several recipients is a shared refusal. Only a mail server's can be. */
  Sharing sharing() {
    if (!mayBeLimit() || isHttp() || concernsConnection() || rejectsBrand()) {
      return Sharing.NEVER;
    }
    return switch (reply.meaning().blame()) {
      case RECIPIENT, MESSAGE -> Sharing.IN_A_ROW;
      case SENDER, NOBODY -> Sharing.ALWAYS;
    };
  }

  private boolean mayBeLimit() {
    return switch (kind) {
      case REJECTED -> reply.meaning() != Meaning.DOMAIN_AUTHENTICATION;
      case DEFERRED ->
          !FailureClassifier.concernsOneEmail(reply)
              || reply.meaning() == Meaning.MAILBOX_STATUS
              || reply.names(Meaning.DOMAIN_UNKNOWN);
      case ACCOUNT -> reply.meaning() == Meaning.SENDER_REJECTED;
      default -> false;
    };
  }

  /** A spam filter may also name the sender's reputation, whose row comes first. */
  boolean rejectsContent() {
    return reply.blames(Meaning.Blame.MESSAGE) || (sawMessage() && reply.names(Meaning.CONTENT));
  }

  boolean rejectsBrand() {
    return brandSender && rejectsSender();
  }

  /** Whether the provider has certainly rejected the email for the sender in its headers. */
  public boolean rejectsSenderHeaders() {
    return sawMessage()
        && (rejectsSender() || (mayConcernSender() && reply.names(Meaning.ADDRESS_HEADER)));
  }

  /** Whether the provider rejects the sender or the reply address, so that another may work. */
  private boolean rejectsSender() {
    Integer status = report.status();
    return status != null
        && mayConcernSender()
        // Postal rejects the From header with 530, after it has accepted the login.
        && (report.stage() == Stage.END_OF_DATA
            || !FailureClassifier.LOGIN_REPLIES.contains(status))
        && !reply.names(Meaning.SESSION, Meaning.PASSWORDS_DISABLED, Meaning.SUSPENDED_ACCOUNT)
        && (report.stage() == Stage.SENDER
            || (!concernsConnection() && reply.names(Meaning.NAMES_SENDER)));
  }

  private boolean mayConcernSender() {
    return kind == FailureKind.ACCOUNT || kind == FailureKind.REJECTED;
  }

  private boolean sawMessage() {
    return report.stage() == Stage.END_OF_DATA || isHttp();
  }
}
