package id.kabar.notification.content.compose;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.EventData;
import id.kabar.notification.content.brands.Branding;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.FolderKind;
import id.kabar.notification.content.kinds.ReceiptEmail;
import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.orderservice.attachment.Message;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.conversion.MimeHeaders;
import id.kabar.notification.provider.conversion.MimeSender;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Turns a message that the shop has written into its email. It uses no template. */
@Component
class MessageEmails {

  /** Symfony's header, as in {@code X-Track: opens=false; clicks=default}. */
  private static final String TRACKING = "X-Track";

  private static final Pattern REFUSAL = Pattern.compile("(?i)\\b(opens|clicks)\\s*=\\s*false\\b");

  private final Downloads downloads;
  private final Templates templates;
  private final EmailSettings settings;

  MessageEmails(Downloads downloads, Templates templates, EmailSettings settings) {
    this.downloads = downloads;
    this.templates = templates;
    this.settings = settings;
  }

  /** Returns nothing if the message was erased. */
  Optional<Outgoing> compose(
      ObjectNode json, Content.Message announced, EmailInput input, SenderForm form) {
    var event = new EventData(json);
    var stored = new StoredEvent(json);
    String brand = EmailKinds.brandOf(new FolderKind(event.kind()), event);
    Branding branding = templates.branding(brand);
    if (form != SenderForm.OWN) {
      RenderWarnings.add(
          "the provider rejected its own sender or reply address, so the configured one was used");
    }
    UUID original = input.event().original();
    return downloads
        .sharedMessage(original, announced, input.download())
        .or(() -> downloads.message(original, announced))
        .<Outgoing>map(
            message ->
                switch (message) {
                  case Message.Fields fields ->
                      email(
                          fields, event.address("customerEmail"), branding, form, stored.isBulk());
                  case Message.Mime(RawMessage mime) ->
                      rawEmail(mime, event, stored, branding, form);
                })
        .map(
            email ->
                event.lineage().isCopy()
                    ? ShopCopy.of(
                        DerivedBodies.CONVERTER.forStaff(email),
                        event.address(DerivedEvents.COPY_TO),
                        templates.select(brand, new ReceiptEmail(), null).template().labels())
                    : email);
  }

  /** The first form that would change this email's sender; nothing if it has the configured one. */
  Optional<SenderForm> senderFallback(Outgoing email, @Nullable String brand) {
    Branding branding = templates.branding(brand);
    Mailbox configured = Mailbox.parse(branding.from());
    Mailbox from = Mailbox.parse(email.from());
    Mailbox sender =
        email instanceof RawEmail raw
            ? new AddressHeader(raw.message(), "Sender").first().orElse(from)
            : from;
    if (!from.hasSameAddress(configured) || !sender.hasSameAddress(configured)) {
      return Optional.of(SenderForm.CONFIGURED_ADDRESS);
    }
    String replyTo = email.replyTo();
    return from.equals(configured) && (replyTo == null || replyTo.equals(branding.replyTo()))
        ? Optional.empty()
        : Optional.of(SenderForm.CONFIGURED);
  }

  private RawEmail rawEmail(
      RawMessage written, EventData event, StoredEvent stored, Branding branding, SenderForm form) {
    String to = event.address("customerEmail");
    UUID eventId = event.id("eventId");
    Mailbox from = Mailbox.parse(branding.from());
    RawMessage message =
        new MimeSender(
                from, branding.replyTo(), it -> templates.isSender(it) || settings.allowsSender(it))
            .applyTo(MimeHeaders.addressedTo(to, written), form);
    if (event.lineage().isResend()) { // a mailbox would hide it as a duplicate
      message = message.without("Message-ID").without("Date");
    }
    Instant date =
        event.time(event.has(DerivedEvents.RESENT_AT) ? DerivedEvents.RESENT_AT : "occurredAt");
    return new RawEmail(
        MimeHeaders.identified(message, from.messageId(eventId), date)
            .with(RawMessage.EVENT_ID, eventId.toString()),
        from,
        to,
        stored.visibility().isConfidential() || refusesTracking(written.values(TRACKING)),
        stored.isBulk());
  }

  private static Email email(
      Message.Fields message, String to, Branding branding, SenderForm form, boolean bulk) {
    boolean configured = form == SenderForm.CONFIGURED;
    String subject = Mailbox.literal(message.subject());
    String text = message.text();
    if (text == null) {
      String derived = DerivedBodies.textOf(requireNonNullElse(message.html(), ""));
      text = derived.isEmpty() ? subject : derived;
    }
    Map<String, String> headers = new HashMap<>(EmailRenderer.HEADERS);
    headers.putAll(message.headers());
    return new Email(
        configured || message.fromName() == null
            ? branding.from()
            : mailbox(message.fromName(), Mailbox.parse(branding.from()).address()),
        to,
        subject,
        text,
        message.html() == null ? DerivedBodies.htmlOf(text) : message.html(),
        configured ? branding.replyTo() : replyTo(message, branding),
        headers,
        List.of(),
        refusesTracking(List.of(headers.getOrDefault(TRACKING, ""))),
        bulk,
        RawMessage.EMPTY);
  }

  /** Refusing either kind switches off both, because not every provider can separate them. */
  private static boolean refusesTracking(List<String> values) {
    return values.stream().map(RawMessage::decoded).anyMatch(REFUSAL.asPredicate());
  }

  private static @Nullable String replyTo(Message.Fields message, Branding branding) {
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
    return new Mailbox(name, address).withLiteralName().quoted();
  }
}
