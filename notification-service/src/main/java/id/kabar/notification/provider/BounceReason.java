package id.kabar.notification.provider;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why an email did not reach its mailbox, as far as a status code of RFC 3463, the server's words
 * or the provider's category states it. A permanent failure alone is no evidence of any of these.
 */
public enum BounceReason {
  /** The mailbox or its domain does not exist, or the address is malformed. */
  ADDRESS_UNKNOWN(
      "user unknown",
      ReportKind.BAD_ADDRESS.pattern(),
      "\\b(unknown|no such|invalid|non-?existent) (user|recipient|mailbox)\\b",
      "\\b(user|mailbox|recipient) (is )?(unknown|not found)\\b",
      "\\b(user|mailbox|recipient|address|email account)\\b.{0,30}\\bdoes ?n.t exist",
      "\\bno mailbox\\b",
      "\\b(invalid|error parsing) [`']to[`']", // the APIs of Resend and Postmark
      "\\.to\\.\\d.{0,20}does not contain a valid address", // SendGrid's API
      "\\bBadEmailAddress\\b", // Postmark
      "(?-i:\\bInvalid( Address)?$)"), // SendGrid

  /** Reply code 552 alone is not enough: servers also use it for an email that is too large. */
  MAILBOX_FULL(
      "mailbox full",
      "(?<![\\d.])[45]\\.2\\.2(?!\\.?\\d)",
      "\\b(mailbox|inbox) ?(is )?(full|over ?quota|out of storage|quota exceeded)",
      "\\b(user|recipient|reach) (is )?over ?quota"),

  /** The provider did not try, because of an earlier bounce, complaint or opt-out. */
  SUPPRESSED(
      "suppressed",
      "suppress",
      "marked as inactive|ManuallyDeactivated", // Postmark
      "(Bounced|Spam Reporting|Unsubscribed) Address"), // SendGrid

  /** A filter rejected the content or the sender. */
  BLOCKED(
      "blocked",
      "\\b(spam|blocked|reputation|unsolicited|virus)\\b",
      "\\b(black|block) ?list",
      "content ?rejected|bad content|\\bdmarc",
      "(Spam|Virus)Notification", // Postmark
      "(?-i:\\bContent$)"); // SendGrid

  /** Servers use the same codes and words for the sender's own mailbox. */
  private static final Pattern ABOUT_SENDER =
      Pattern.compile(
          "sender (address|verif)|\\bfrom[`']? address|submission", Pattern.CASE_INSENSITIVE);

  /** An address can fail verification temporarily, as during a DNS outage. */
  private static final Pattern TEMPORARY = Pattern.compile("^(?i:smtp;? ?)?4\\d\\d\\b");

  /** Its parts are not the server's words. */
  private static final Pattern ADDRESS = Pattern.compile("(?<!\\S)[^\\s@]*+@\\S+");

  private final String words;
  private final Pattern evidence;

  BounceReason(String words, String... evidence) {
    this.words = words;
    this.evidence = Pattern.compile(String.join("|", evidence), Pattern.CASE_INSENSITIVE);
  }

  /**
   * Reads {@link FailureReport#masked()}, the detail of a {@link DeliveryReport}, or a server's
   * reply.
   *
   * @return empty if the text states no reason, or contradicts itself
   */
  public static Optional<BounceReason> of(String failure) {
    String text = ADDRESS.matcher(failure).replaceAll("").strip();
    if (ABOUT_SENDER.matcher(text).find()
        || failedAt(text, Stage.CONNECT, Stage.TLS, Stage.LOGIN, Stage.SENDER)) {
      return Optional.empty();
    }
    if (SUPPRESSED.isStatedBy(text)) {
      return Optional.of(SUPPRESSED); // SES reports it with the status of an unknown mailbox
    }
    List<BounceReason> stated = Stream.of(values()).filter(each -> each.isStatedBy(text)).toList();
    return stated.size() == 1 ? Optional.of(stated.getFirst()) : Optional.empty();
  }

  /**
   * Returns the detail for a {@link DeliveryReport}: the provider's category, with the reason that
   * the receiving server's reply adds. The reply is not stored, because it may quote the address.
   */
  public static String detail(String category, String reply) {
    return of(reply)
        .filter(reason -> !reason.isStatedBy(category))
        .map(
            reason ->
                category.isBlank() ? reason.words : category.strip() + " (" + reason.words + ")")
        .orElse(category);
  }

  private static boolean failedAt(String text, Stage... stages) {
    return Stream.of(stages).map(Stage::tag).anyMatch(text::contains);
  }

  private boolean isStatedBy(String text) {
    return evidence.matcher(text).find()
        && switch (this) {
          case ADDRESS_UNKNOWN -> !TEMPORARY.matcher(text).find();
          // After the data, a full mailbox may be the one that keeps the sender's sent emails.
          case MAILBOX_FULL -> !failedAt(text, Stage.DATA, Stage.END_OF_DATA);
          case SUPPRESSED, BLOCKED -> true;
        };
  }
}
