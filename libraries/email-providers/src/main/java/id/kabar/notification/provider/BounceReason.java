package id.kabar.notification.provider;

import id.kabar.notification.provider.Meaning.Blame;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why an email did not reach its mailbox, as far as a status code of RFC 3463, the server's words
 * or the provider's category states it. A permanent failure alone is no evidence of any of these.
 */
public enum BounceReason {
  /** The mailbox or its domain does not exist, or the address is malformed. */
  ADDRESS_UNKNOWN("user unknown"),
  /** The mailbox exists, but takes no email. */
  MAILBOX_DISABLED("recipient disabled"),
  MAILBOX_FULL("mailbox full"),
  /** The provider did not try, because of an earlier bounce or complaint. */
  SUPPRESSED("suppressed"),
  /** The provider did not try, because the recipient has opted out. */
  UNSUBSCRIBED("recipient unsubscribed"),
  /** A filter rejected the content or the sender. */
  BLOCKED("blocked"),
  /** The sender's domain failed the receiving server's authentication. */
  UNAUTHENTICATED("blocked by SPF, DKIM or DMARC");

  /** Stored in place of a reply. {@link Meaning} reads them as the same reason. */
  private final String words;

  BounceReason(String words) {
    this.words = words;
  }

  /**
   * Reads {@link FailureReport#masked()}, the detail of a {@link DeliveryReport}, or a server's
   * reply.
   *
   * @return empty if the text states no reason
   */
  public static Optional<BounceReason> of(String failure) {
    return of(new Reply(failure));
  }

  private static Optional<BounceReason> of(Reply reply) {
    boolean sawRecipient = !reply.failedAt(Stage.CONNECT, Stage.TLS, Stage.LOGIN, Stage.SENDER);
    return Optional.ofNullable(sawRecipient ? statedBy(reply) : null);
  }

  private static @Nullable BounceReason statedBy(Reply reply) {
    if (reply.isHttp() && reply.meaning().isGuess()) {
      return null; // an API's "domain" or "account" is the shop's
    }
    return switch (reply.meaning()) {
      case UNSUBSCRIBED -> UNSUBSCRIBED;
      case SUPPRESSED -> SUPPRESSED;
      case DOMAIN_AUTHENTICATION -> UNAUTHENTICATED;
      // A mailbox can fail verification temporarily, but Postfix only defers a mistyped domain.
      case ADDRESS_UNKNOWN,
          DOMAIN_UNKNOWN,
          BAD_DESTINATION,
          MAILBOX_UNAVAILABLE,
          PROBABLY_UNKNOWN ->
          reply.isTemporary() && !reply.names(Meaning.DOMAIN_UNKNOWN) ? null : ADDRESS_UNKNOWN;
      case MAILBOX_DISABLED, MAILBOX_STATUS, PROBABLY_DISABLED ->
          reply.isTemporary() ? null : MAILBOX_DISABLED;
      // After the data, a full mailbox may be the one that keeps the sender's sent emails.
      case MAILBOX_FULL, PROBABLY_FULL ->
          reply.failedAt(Stage.DATA, Stage.END_OF_DATA) ? null : MAILBOX_FULL;
      default -> reply.names(Meaning.REPUTATION, Meaning.CONTENT, Meaning.BLOCKED) ? BLOCKED : null;
    };
  }

  /**
   * Returns the detail for a {@link DeliveryReport}: the provider's category, with the reason that
   * the receiving server's reply adds. The reply is not stored, because it may quote the address.
   */
  public static String detail(String category, String reply) {
    return detail(category, new Reply(reply));
  }

  /** The same for a reply that has already been read. */
  public static String detail(String category, Reply reply) {
    String detail =
        of(reply)
            .filter(reason -> reason != of(category).orElse(null))
            .map(reason -> with(category, reason.words))
            .orElse(category);
    // The server's reply overrules the provider's category.
    return reply.blames(Blame.SENDER) && new Reply(detail).blames(Blame.RECIPIENT)
        ? with(detail, "sender rejected")
        : detail;
  }

  private static String with(String category, String words) {
    return category.isBlank() ? words : category.strip() + " (" + words + ")";
  }
}
