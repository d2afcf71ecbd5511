package id.kabar.notification.content.mime;

import id.kabar.notification.content.templates.RenderWarnings;
import id.kabar.notification.event.SenderForm;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  public RawMessage applyTo(RawMessage message, SenderForm form) {
    return switch (form) {
      case OWN -> keeping(permitted, message);
      case CONFIGURED_ADDRESS -> keeping(brand::hasSameAddress, message);
      case CONFIGURED -> configured(keeping(brand::hasSameAddress, message));
    };
  }

  private RawMessage keeping(Predicate<Mailbox> mayStay, RawMessage message) {
    var from = new AddressHeader(message, FROM);
    List<Mailbox> authors = from.mailboxes();
    List<Mailbox> replyTo = new AddressHeader(message, REPLY_TO).mailboxes();
    warnOfUnusable(REPLY_TO, replyTo, message);
    RawMessage result;
    if (authors.size() == 1 && mayStay.test(authors.getFirst())) {
      result = from.set(authors);
    } else {
      warnOfUnusable(FROM, authors, message);
      String name = from.displayName();
      result = from.set(List.of(name.isEmpty() ? brand : new Mailbox(name, brand.address())));
      if (replyTo.isEmpty()) {
        replyTo = authors.stream().filter(author -> author.domain().contains(".")).toList();
      }
    }
    var sender = new AddressHeader(result, "Sender");
    return set(sender.set(sender.first().filter(mayStay).stream().toList()), REPLY_TO, replyTo);
  }

  /** The recipient can still look up the reply address, which may be all that names a visitor. */
  private RawMessage configured(RawMessage message) {
    RawMessage noted =
        set(message, "X-Original-Reply-To", new AddressHeader(message, REPLY_TO).mailboxes());
    return set(
        set(noted, FROM, List.of(brand)),
        REPLY_TO,
        Stream.ofNullable(brandReplyTo).map(Mailbox::parse).toList());
  }

  private static void warnOfUnusable(String header, List<Mailbox> usable, RawMessage message) {
    if (message.addresses(header).size() > usable.size()) {
      RenderWarnings.add(
          "an address in its " + header + " was dropped, because it is invalid or not ASCII");
    }
  }

  private static RawMessage set(RawMessage message, String header, List<Mailbox> mailboxes) {
    return new AddressHeader(message, header).set(mailboxes);
  }
}
