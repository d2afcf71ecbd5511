package id.kabar.notification.provider.conversion;

import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Gives a MIME message a sender that the shop may use, so that it passes DMARC, and directs replies
 * to its author.
 *
 * @param brand the configured sender
 * @param brandReplyTo the configured reply address
 * @param permitted the senders that a message may keep
 */
public record MimeSender(
    Mailbox brand, @Nullable String brandReplyTo, Predicate<Mailbox> permitted) {

  private static final String FROM = "From";
  private static final String REPLY_TO = "Reply-To";
  static final String ORIGINAL = "X-Original-";
  private static final int MAX_NOTED_LENGTH = 500;

  public RawMessage applyTo(RawMessage message, SenderForm form) {
    return switch (form) {
      case OWN -> keeping(permitted, message);
      case CONFIGURED_ADDRESS -> keeping(brand::hasSameAddress, message);
      case CONFIGURED -> configured(keeping(brand::hasSameAddress, message));
    };
  }

  private RawMessage keeping(Predicate<Mailbox> mayStay, RawMessage written) {
    RawMessage message = notingUnusable(REPLY_TO, notingUnusable(FROM, written));
    var from = new AddressHeader(message, FROM);
    List<Mailbox> authors = from.mailboxes();
    List<Mailbox> replyTo = new AddressHeader(message, REPLY_TO).mailboxes();

    RawMessage result;
    if (authors.size() == 1 && mayStay.test(authors.getFirst())) {
      result = from.set(authors);
    } else {

      RenderWarnings.noteSender(!authors.stream().allMatch(permitted));
      String name = from.displayName();
      result = from.set(List.of(name.isEmpty() ? brand : new Mailbox(name, brand.address())));
      if (replyTo.isEmpty()) {
        replyTo = authors.stream().filter(author -> author.domain().contains(".")).toList();
      }
      if (!replyTo.containsAll(authors) && !from.hasUnusableAddress()) { // or else it is noted
        result = set(result, ORIGINAL + FROM, authors);
      }
    }
    var sender = new AddressHeader(result, "Sender");
    return set(sender.set(sender.first().filter(mayStay).stream().toList()), REPLY_TO, replyTo);
  }

  /** The recipient can still look up the reply address, which may be all that names a visitor. */
  private RawMessage configured(RawMessage message) {
    List<Mailbox> replyTo = new AddressHeader(message, REPLY_TO).mailboxes();
    RawMessage noted = notingReplyTo(replyTo, message);
    return set(
        set(noted, FROM, List.of(brand)),
        REPLY_TO,
        Stream.ofNullable(brandReplyTo).map(Mailbox::parse).toList());
  }

  /** For an API that takes only so many. A visitor's address often follows the shop's default. */
  static RawMessage withReplyAddresses(int limit, RawMessage message) {
    List<Mailbox> all = new AddressHeader(message, REPLY_TO).mailboxes();
    if (all.size() <= limit) {
      return message;
    }
    RenderWarnings.add(
        "the provider takes only " + limit + " of its reply addresses; see X-Original-Reply-To");
    return set(notingReplyTo(all, message), REPLY_TO, all.subList(0, limit));
  }

  /** An earlier note also has the unusable addresses. */
  private static RawMessage notingReplyTo(List<Mailbox> all, RawMessage message) {
    return message.value(ORIGINAL + REPLY_TO) == null
        ? set(message, ORIGINAL + REPLY_TO, all)
        : message;
  }

  private static RawMessage notingUnusable(String header, RawMessage message) {
    if (!new AddressHeader(message, header).hasUnusableAddress()) {
      return message;
    }
    RenderWarnings.add(
        "an address in its "
            + header
            + " is invalid or not ASCII, and was moved to "
            + ORIGINAL
            + header);
    return message.with(
        ORIGINAL + header,
        RawMessage.encoded(StringUtils.truncate(message.text(header), MAX_NOTED_LENGTH)));
  }

  private static RawMessage set(RawMessage message, String header, List<Mailbox> mailboxes) {
    return new AddressHeader(message, header).set(mailboxes);
  }
}
