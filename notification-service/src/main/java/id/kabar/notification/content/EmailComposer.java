package id.kabar.notification.content;

import id.kabar.notification.content.mime.MimeConverter;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.RequestForm;
import id.kabar.notification.event.SenderForm;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.event.Visibility;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.settings.Mailbox;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a queued event into its email, fetching personal fields that the event does not carry, and
 * an address that was corrected since.
 */
@Component
public class EmailComposer {

  private final EmailKinds kinds;
  private final Templates templates;
  private final EmailRenderer renderer;
  private final MessageEmails messages;
  private final OrderService orders;
  private final CorrectedOrders corrected;

  EmailComposer(
      EmailKinds kinds,
      Templates templates,
      EmailRenderer renderer,
      MessageEmails messages,
      OrderService orders,
      CorrectedOrders corrected) {
    this.kinds = kinds;
    this.templates = templates;
    this.renderer = renderer;
    this.messages = messages;
    this.orders = orders;
    this.corrected = corrected;
  }

  /** Whether an email's sender or reply address differs from the default brand's. */
  public boolean hasBrandSender(Email email) {
    return templates.hasBrandSender(email);
  }

  /**
   * Whether a rejection of this email's sender may concern only its brand. For a message, that
   * depends on the brand's address alone: {@link #senderFallback} covers the rest.
   */
  public boolean hasOwnSender(Envelope envelope, Outgoing email) {
    var event = StoredEvent.of(envelope.data());
    return event.content() instanceof Content.Message
        ? !senderOf(kinds.brandOf(envelope.type(), event)).hasSameAddress(senderOf(null))
        : templates.hasBrandSender(email);
  }

  private Mailbox senderOf(@Nullable String brand) {
    return Mailbox.parse(templates.branding(brand).from());
  }

  /** The form to try if the provider rejects a message's sender; nothing for any other email. */
  public Optional<SenderForm> senderFallback(Envelope envelope, Outgoing email) {
    var event = StoredEvent.of(envelope.data());
    return event.content() instanceof Content.Message
        ? messages.senderFallback(email, kinds.brandOf(envelope.type(), event))
        : Optional.empty();
  }

  /** For each stored type with fixed attachments, their largest total size in any language. */
  public Map<String, Long> fixedAttachmentBytes() {
    Map<String, Long> byType = new HashMap<>();
    templates
        .attachmentBytes()
        .forEach((kind, bytes) -> kinds.typesOf(kind).forEach(type -> byType.put(type, bytes)));
    return byType;
  }

  /**
   * Whether an email may be composed ahead of its attempt. That requires an original message
   * without an order, because only an erasure can change it. Check again before sending it.
   */
  public boolean mayComposeAhead(Envelope envelope) {
    var event = StoredEvent.of(envelope.data());
    if (!(event.content() instanceof Content.Message)
        || !envelope.orderId().equals(event.uuid("emailId"))
        || event.text(EmailKinds.COPY_OF) != null
        || event.text(EmailKinds.RESEND_OF) != null) {
      return false;
    }
    corrected.requireCurrent();
    return !corrected.isErased(envelope.orderId(), envelope.eventId());
  }

  /** For an email that waits for a permit, so that those with one need not wait for the list. */
  public void refreshCorrections() {
    corrected.refreshAhead();
  }

  /** As {@link #compose(Envelope, RequestForm)}, for a preview. */
  public Optional<Email> compose(Envelope envelope) {
    return compose(envelope, RequestForm.FIRST).map(MimeConverter::forStaff);
  }

  /**
   * Returns the email with its fixed attachments, or nothing if the customer was erased.
   *
   * @throws UnreadableRecord if the event is invalid or its data has expired
   * @throws RenderFailed if the templates yield no email for it
   * @throws id.kabar.notification.orderservice.OrderLookupFailed if order-service does not return
   *     the personal fields or the message, or its list of corrected and erased orders after a
   *     restore
   * @throws id.kabar.notification.orderservice.AddressInDoubt if a correction failed or was lost
   */
  public Optional<Outgoing> compose(Envelope envelope, RequestForm form) {
    corrected.requireCurrent();
    if (corrected.isErased(envelope.orderId(), envelope.eventId())) {
      return Optional.empty();
    }
    ObjectNode json = EventJson.parse(envelope.data());
    var event = new EventData(json);
    EmailKind kind = kinds.of(envelope.type(), event);
    UUID original =
        Stream.of(EmailKinds.COPY_OF, EmailKinds.RESEND_OF)
            .filter(event::has)
            .findFirst()
            .map(event::id)
            .orElse(envelope.eventId());
    boolean requested = EventTypes.isRequested(envelope.type());
    if (isErased(event) || corrected.isErased(requested ? event.id("emailId") : null, original)) {
      return Optional.empty();
    }
    var stored = new StoredEvent(json);
    boolean confidential = stored.visibility().isConfidential();
    // Data of versions up to 0.4.0 may have such a copy.
    if (stored.visibility() == Visibility.SECRET
        ? !original.equals(envelope.eventId())
        : confidential && event.has(EmailKinds.COPY_OF)) {
      throw new UnreadableRecord(
          "a secret email has no copy and no resend, and a private message no copy; discard this one");
    }
    if (stored.visibility() == Visibility.SECRET) {
      json.setAll(
          stored.content() instanceof Content.Message
              ? orders.personalFields(envelope, original)
              : orders.secretFields(original));
    } else {
      updatePersonalFields(json, envelope, original);
      if (requested && stored.content().expired() && !isErased(event)) {
        throw new UnreadableRecord(
            "the data of this email has expired; request the email again with a new key");
      }
    }
    if (isErased(event)) {
      return Optional.empty();
    }
    Optional<Outgoing> email =
        stored.content() instanceof Content.Message message
            ? messages.compose(json, message, original, form)
            : Optional.of(renderer.render(kind, event, form));
    return email.map(
        it ->
            confidential && it instanceof Email built
                ? asConfidential(built, envelope.eventId())
                : it);
  }

  /**
   * Gmail folds emails with equal subjects, which hides the newer link, unless their {@code
   * X-Entity-Ref-ID} differs. The event id is the same for every attempt.
   */
  private static Email asConfidential(Email email, UUID eventId) {
    return email.withConfidential(true).withHeader("X-Entity-Ref-ID", eventId.toString());
  }

  private static boolean isErased(EventData event) {
    return event.address("customerEmail").equals(OrderService.ERASED);
  }

  private void updatePersonalFields(ObjectNode json, Envelope envelope, UUID original) {
    var event = new EventData(json);
    String order = json.path("orderNumber").stringValue(envelope.orderId().toString());
    boolean aboutCustomer = !event.has(EmailKinds.OTHER_RECIPIENT);
    boolean check =
        aboutCustomer && !event.has(EmailKinds.COPY_OF) && corrected.mayBeCorrected(order);
    Supplier<ObjectNode> request = () -> orders.personalFields(envelope, original);
    Supplier<ObjectNode> fields = check ? () -> corrected.withoutDoubt(order, request) : request;
    if (event.address("customerEmail").equals(OrderService.WITHHELD)) {
      json.setAll(fields.get());
    } else if (check || (aboutCustomer && corrected.isCorrected(envelope.orderId(), original))) {
      json.set("customerEmail", fields.get().path("customerEmail"));
    }
  }
}
