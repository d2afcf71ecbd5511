package id.kabar.notification.provider;

import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import org.jspecify.annotations.Nullable;

/**
 * An email that the shop has written in MIME format.
 *
 * @param message has a permitted sender, a Date and a Message-ID
 * @param envelopeFrom the brand's sender
 * @param to its only recipient, whomever the headers name
 */
public record RawEmail(
    RawMessage message, Mailbox envelopeFrom, String to, boolean confidential, boolean bulk)
    implements Outgoing {

  @Override
  public String from() {
    return new AddressHeader(message, "From").first().orElse(envelopeFrom).quoted();
  }

  /** The first reply address. */
  @Override
  public @Nullable String replyTo() {
    return new AddressHeader(message, "Reply-To").first().map(Mailbox::quoted).orElse(null);
  }

  RawEmail redirectedTo(String mailbox) {
    RawMessage marked = message.with(Email.ORIGINAL_TO, Email.inAscii(to));
    return new RawEmail(
        AddressHeader.onlyFor(mailbox, marked), envelopeFrom, mailbox, confidential, bulk);
  }

  /** Omits the address and the content, because this text may be logged. */
  @Override
  public String toString() {
    return "RawEmail";
  }
}
