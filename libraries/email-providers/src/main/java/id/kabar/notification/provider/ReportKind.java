package id.kabar.notification.provider;

import id.kabar.notification.provider.Meaning.Blame;
import java.util.regex.Pattern;

/** What a delivery report states. Every kind proves that the provider accepted the request. */
public enum ReportKind {
  /** The provider has queued the email. */
  ACCEPTED,
  /** Delivery failed temporarily, and the provider is still retrying. */
  DELAYED,
  /** The customer's mail server accepted the email. */
  DELIVERED,
  /** The provider has stopped trying because the address is unknown or suppressed. */
  BOUNCED,
  /**
   * The email will not arrive for a reason that may pass: the shop's quota, a block, a full
   * mailbox.
   */
  FAILED,
  /** The customer marked the email as spam. */
  COMPLAINED;

  /** The reply code for a full mailbox, and for an email that is too large. */
  private static final Pattern NO_ROOM = Pattern.compile("(?:smtp; ?)?552\\b");

  /** Whether the email will not arrive. */
  public boolean isFailure() {
    return this == BOUNCED || this == FAILED;
  }

  /**
   * Classifies a bounce, after which the provider has stopped trying. The receiving server's reply
   * takes precedence, because providers disagree on what is permanent.
   *
   * @param permanent whether the provider blames the address
   * @param reply the receiving server's reply or status code; may be empty
   */
  public static ReportKind ofBounce(boolean permanent, String reply) {
    var read = new Reply(reply);
    if (read.blames(Blame.SENDER) || read.blames(Blame.MESSAGE)) {
      return FAILED;
    }
    if (read.names(Meaning.BAD_DESTINATION) && !read.isTemporary()) {
      return BOUNCED;
    }
    boolean mayPass =
        read.names(Meaning.MAILBOX_FULL, Meaning.MAILBOX_BUSY)
            || read.meaning() == Meaning.TRY_LATER
            || NO_ROOM.matcher(reply).lookingAt();
    return permanent && !mayPass ? BOUNCED : FAILED;
  }
}
