package id.kabar.notification.content;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.attachment.Downloads;
import id.kabar.notification.attachment.Message;
import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.content.templates.RenderWarnings;
import id.kabar.notification.provider.Email;
import id.kabar.notification.settings.Mailbox;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Turns a message that the shop has written into its email. It adds the brand's address and a
 * missing body, and uses no template.
 */
@Component
class MessageEmails {

  private static final Pattern ENCODED_WORD = Pattern.compile("=\\?(?=[^?]*\\?[bqBQ]\\?)");

  private final Downloads downloads;
  private final Templates templates;

  MessageEmails(Downloads downloads, Templates templates) {
    this.downloads = downloads;
    this.templates = templates;
  }

  /**
   * Returns nothing if the message was erased.
   *
   * @param original the event under which order-service keeps the message
   */
  Optional<Email> compose(EventData event, UUID original) {
    String brand = EmailKinds.brandOf(new FolderKind(event.kind()), event);
    Branding branding = templates.branding(brand);
    return downloads
        .message(original, event.raw("messageBytes").longValue(0))
        .map(message -> email(message, event.address("customerEmail"), branding))
        .map(
            email ->
                event.has(EmailKinds.COPY_OF)
                    ? ShopCopy.of(
                        email,
                        event.address(EmailKinds.COPY_TO),
                        templates.select(brand, new ReceiptEmail(), null).template().labels())
                    : email);
  }

  private static Email email(Message message, String to, Branding branding) {
    String subject = withoutEncodedWords(message.subject());
    String text = message.text();
    if (text == null) {
      String derived = DerivedBodies.textOf(requireNonNullElse(message.html(), ""));
      text = derived.isEmpty() ? subject : derived;
    }
    Map<String, String> headers = new HashMap<>(EmailRenderer.HEADERS);
    headers.putAll(message.headers());
    return new Email(
        message.fromName() == null
            ? branding.from()
            : mailbox(message.fromName(), Mailbox.parse(branding.from()).address()),
        to,
        subject,
        text,
        message.html() == null ? DerivedBodies.htmlOf(text) : message.html(),
        replyTo(message, branding),
        headers);
  }

  private static @Nullable String replyTo(Message message, Branding branding) {
    if (message.replyTo() != null) {
      try {
        Mailbox given = Mailbox.parse(message.replyTo());
        return mailbox(given.name(), given.address());
      } catch (IllegalArgumentException invalid) {
        RenderWarnings.add("its replyTo was dropped, because it is not one address");
      }
    }
    return branding.replyTo();
  }

  private static String mailbox(String name, String address) {
    return new Mailbox(withoutEncodedWords(name), address).quoted();
  }

  /** A mail client would decode a customer's text that looks like an RFC 2047 encoded word. */
  private static String withoutEncodedWords(String text) {
    return ENCODED_WORD.matcher(text).replaceAll("= ?");
  }
}
