package id.kabar.notification.content.compose;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.event.Visibility;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.Listing;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.settings.Mailbox;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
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
  public boolean hasOwnSender(ParsedEvent event, Outgoing email) {
    if (event.content() instanceof Content.Message) {
      String brand = kinds.brandOf(event.envelope().type(), event.fields());
      return brand != null && !senderOf(brand).hasSameAddress(senderOf(null));
    }
    return templates.hasBrandSender(email);
  }

  private Mailbox senderOf(@Nullable String brand) {
    return Mailbox.parse(templates.branding(brand).from());
  }

  /** The form to try if the provider rejects a message's sender; nothing for any other email. */
  public Optional<SenderForm> senderFallback(ParsedEvent event, Outgoing email) {
    return event.content() instanceof Content.Message
        ? messages.senderFallback(email, kinds.brandOf(event.envelope().type(), event.fields()))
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

  /** Whether the brand of an event is usable now, and its kind too unless it is a message. */
  public boolean hasTemplates(String type, StoredEvent event) {
    String brand = kinds.brandOf(type, event);
    String kind = kinds.nameOf(EventTypes.qualifiedType(type, event.text("kind")));
    return event.content() instanceof Content.Message
        ? templates.sender(brand).isPresent()
        : templates.usableKinds(brand).contains(kind);
  }

  /**
   * As {@link #compose(EmailInput, SenderForm, boolean)}, for a preview, whose address may be in
   * doubt.
   */
  public Optional<Email> compose(Envelope envelope) {
    return compose(
            EmailInput.alone(ParsedEvent.of(envelope)),
            SenderForm.OWN,
            /* mayBeLarge= */ true,
            /* toSend= */ false)
        .map(DerivedBodies.CONVERTER::forStaff);
  }

  /**
   * Returns the email with its fixed attachments, or nothing if the customer was erased.
   *
   * @param mayBeLarge whether its templates have their full limits, or that of a small lane
   * @throws UnreadableRecord if the event is invalid or its data has expired
   * @throws id.kabar.notification.content.RenderFailed if the templates yield no email for it
   * @throws id.kabar.notification.orderservice.OrderLookupFailed if order-service does not return
   *     the personal fields or the message, or its list of corrected and erased orders after a
   *     restore
   * @throws id.kabar.notification.orderservice.AddressInDoubt if a correction failed or was lost
   */
  public Optional<Outgoing> compose(EmailInput input, SenderForm form, boolean mayBeLarge) {
    return compose(input, form, mayBeLarge, /* toSend= */ true);
  }

  /** Checks three sources for an erasure, because any of them can be the only one to show it. */
  private Optional<Outgoing> compose(
      EmailInput input, SenderForm form, boolean mayBeLarge, boolean toSend) {
    ParsedEvent event = input.event();
    // 1. The list, which also applies to an event that is invalid.
    Envelope envelope = event.envelope();
    Listing listing = corrected.lookUpCurrent(input.lookup());
    if (listing.isErased(envelope.orderId(), envelope.eventId())) {
      return Optional.empty();
    }

    // 2. The event: its own address, and the ids under which its request or original is listed.
    ObjectNode json = event.editableJson();
    var data = new EventData(json);
    EmailKind kind = kinds.of(envelope.type(), data);
    Recipient stored = Recipient.of(data.address("customerEmail"));
    boolean requested = EventTypes.isRequested(envelope.type());
    if (stored instanceof Recipient.Erased
        || listing.isErased(requested ? data.id("emailId") : null, event.original())) {
      return Optional.empty();
    }
    rejectDisclosure(event);
    if (stored instanceof Recipient.Expired) {
      throw customerExpired(); // a later correction restores the address, but no other field
    }

    // 3. The fields fetched from order-service, which can be ahead of the list.
    json.setAll(currentPersonalFields(event, stored, listing, toSend));
    return switch (Recipient.of(data.address("customerEmail"))) {
      case Recipient.Erased _ -> Optional.empty();
      case Recipient.Expired _ -> throw customerExpired();
      case Recipient.Present _, Recipient.Withheld _ -> build(input, kind, json, form, mayBeLarge);
    };
  }

  /** The JSON is that of the event, with its current personal fields. */
  private Optional<Outgoing> build(
      EmailInput input, EmailKind kind, ObjectNode json, SenderForm form, boolean mayBeLarge) {
    ParsedEvent event = input.event();
    Envelope envelope = event.envelope();
    Content content = new StoredEvent(json).content(); // those fields may report its expiry
    if (EventTypes.isRequested(envelope.type())
        && content.expired()
        && event.visibility() != Visibility.SECRET) {
      throw new UnreadableRecord(
          "the data of this email has expired; request the email again with a new key");
    }

    Optional<Outgoing> email =
        switch (content) {
          case Content.Template _ ->
              Optional.of(renderer.render(kind, new EventData(json), mayBeLarge));
          case Content.Message message -> messages.compose(json, message, input, form);
        };
    return email.map(
        it ->
            event.visibility().isConfidential() && it instanceof Email built
                ? asConfidential(built, envelope.eventId())
                : it);
  }

  /** Consults the current list of corrected and erased orders. */
  public boolean isListedAsErased(EmailInput input) {
    Envelope envelope = input.event().envelope();
    return corrected.lookUpCurrent(input.lookup()).isErased(envelope.orderId(), envelope.eventId());
  }

  /** Data of versions up to 0.4.0 may have such a copy. */
  private static void rejectDisclosure(ParsedEvent event) {
    boolean discloses =
        switch (event.visibility()) {
          case SECRET -> !event.lineage().isOriginal();
          case PRIVATE -> event.lineage().isCopy();
          case ORDINARY -> false;
        };
    if (discloses) {
      throw new UnreadableRecord(
          "a secret email has no copy and no resend, and a private message no copy; discard this one");
    }
  }

  private static UnreadableRecord customerExpired() {
    return new UnreadableRecord(
        "the customer's data has expired (orders.personal-data.retention), and no correction restores it; discard this email, and request a new one if it is still needed");
  }

  /**
   * Gmail folds emails with equal subjects, which hides the newer link, unless their {@code
   * X-Entity-Ref-ID} differs. The event id is the same for every attempt.
   */
  private static Email asConfidential(Email email, UUID eventId) {
    return email.withConfidential(true).withHeader("X-Entity-Ref-ID", eventId.toString());
  }

  /** The fields that the event omits, or that have changed since. Usually there is none. */
  private ObjectNode currentPersonalFields(
      ParsedEvent event, Recipient stored, Listing listing, boolean toSend) {
    if (event.visibility() == Visibility.SECRET) {
      return event.content() instanceof Content.Message
          ? orders.personalFields(event)
          : orders.secretFields(event.original());
    }
    UUID orderId = event.envelope().orderId();
    String order = event.order();
    boolean aboutCustomer = !event.fields().json().hasNonNull(DerivedEvents.OTHER_RECIPIENT);
    // The key also covers a failed correction, and an order that was lost and reported again.
    boolean check =
        toSend
            && aboutCustomer
            && !event.lineage().isCopy()
            && listing.isListed(Listing.keyOf(order));
    Supplier<ObjectNode> request = () -> orders.personalFields(event);
    Supplier<ObjectNode> fields = check ? () -> corrected.withoutDoubt(order, request) : request;
    if (stored instanceof Recipient.Withheld) {
      return fields.get();
    }
    ObjectNode changed = JsonMapper.shared().createObjectNode();
    if (check || (aboutCustomer && listing.isListed(orderId, event.original()))) {
      changed.set("customerEmail", fields.get().path("customerEmail"));
    }
    return changed;
  }
}
