package id.kabar.notification.content.kinds;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.KnownKinds;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The registered kinds of email. Validates events, so that the queue holds only valid ones. */
@Component
public class EmailKinds implements KnownKinds {

  private static final Set<Class<?>> BUILT_IN =
      Set.of(
          ConfirmationEmail.class,
          ReceiptEmail.class,
          RefundEmail.class,
          ShipmentEmail.class,
          TrackingEmail.class,
          CancellationEmail.class,
          PaidCancellationEmail.class);

  private final Map<String, EmailKind> byType = new TreeMap<>();
  private final Map<String, EmailKind> byName = new TreeMap<>();
  private final CopyRecipients copies;

  EmailKinds(List<EmailKind> kinds, CopyRecipients copies) {
    this.copies = copies;
    for (EmailKind kind : kinds) {
      requireUnique("name " + kind.name(), kind, byName.put(kind.name(), kind));
      requireUnique("event type " + kind.eventType(), kind, byType.put(kind.eventType(), kind));
    }
  }

  private static void requireUnique(String shared, EmailKind kind, @Nullable EmailKind other) {
    if (other != null) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "The kinds of email %s and %s both have the %s. Change it in the plugin. To change a built-in email, override its templates.",
              other.getClass().getName(),
              kind.getClass().getName(),
              shared));
    }
  }

  public static boolean isBuiltIn(EmailKind kind) {
    return BUILT_IN.contains(kind.getClass());
  }

  @Override
  public Envelope read(@Nullable String type, byte @Nullable [] value) {
    if (EventTypes.isRequested(type)) {
      return readRequested(value);
    }
    EmailKind kind = ofType(type);
    var event = new EventData(EventJson.parse(value));
    boolean erased = Recipient.isErased(event.address("customerEmail"));
    event.total();
    try {
      if (!erased) { // erasure removes the fields of custom kinds
        kind.variables(event);
      }
    } catch (UnreadableRecord e) {
      throw e;
    } catch (RuntimeException e) { // a defect in a custom kind must not block the partition
      throw new UnreadableRecord(kind.getClass().getName() + " threw " + describe(e));
    }
    return new Envelope(
        event.id("eventId"), event.id("orderId"), kind.eventType(), requireNonNull(value));
  }

  /** Its data is checked when it is rendered, so that a mistake in it shows in its history. */
  private static Envelope readRequested(byte @Nullable [] value) {
    var event = new EventData(EventJson.parse(value));
    event.address("customerEmail");
    UUID aggregateId = event.id("emailId");
    if (event.hasOrder()) {
      aggregateId = event.id("orderId");
      event.total();
    }
    return new Envelope(
        event.id("eventId"),
        aggregateId,
        EventTypes.requestedType(event.kind()),
        requireNonNull(value));
  }

  /** Omits the exception's message, which may contain customer data. */
  private static String describe(RuntimeException e) {
    StackTraceElement[] trace = e.getStackTrace();
    return e.getClass().getName() + (trace.length == 0 ? "" : " at " + trace[0]);
  }

  /** Returns a name such as {@code refund}, or the type itself if no kind is registered for it. */
  public String nameOf(String type) {
    EmailKind kind = byType.get(type);
    return EventTypes.requestedKind(type).orElse(kind == null ? type : kind.name());
  }

  /** The names of the built-in kinds and of the plugins' kinds. */
  public Set<String> names() {
    return Set.copyOf(byName.keySet());
  }

  /** The address of the shop's copy of an email, unless it is no longer configured. */
  public Optional<String> copyRecipient(String name, UUID copy, UUID original) {
    return copies.of(name).stream()
        .filter(each -> each.copyId(original).equals(copy))
        .map(CopyRecipients.Recipient::address)
        .findFirst();
  }

  @Override
  public Stream<String> typesOf(String name) {
    return Stream.concat(Stream.of(EventTypes.requestedType(name)), typeOf(name).stream());
  }

  public Optional<String> typeOf(String name) {
    return named(name).map(EmailKind::eventType);
  }

  @Override
  public List<Envelope> shopCopies(Envelope original) {
    return copies.of(nameOf(original.type())).stream()
        .flatMap(
            to ->
                DerivedEvents.shopCopy(
                    original, to.copyId(original.eventId()), to.address(), to.mark())
                    .stream())
        .toList();
  }

  /** Returns the brand that a stored event names; null for the default brand. */
  public @Nullable String brandOf(String type, StoredEvent event) {
    return brandOf(byType.getOrDefault(type, new FolderKind("")), new EventData(event.json()));
  }

  /** The event of a plugin's kind may use the field for anything, such as a card's brand. */
  public static @Nullable String brandOf(EmailKind kind, EventData event) {
    return event.has("brand")
            && (isBuiltIn(kind) || kind instanceof FolderKind || event.isRequested())
        ? EventData.singleLine(event.raw("brand").asString("")).toLowerCase(Locale.ROOT)
        : null;
  }

  /** Returns the kind that renders an event. */
  public EmailKind of(String type, EventData event) {
    return EventTypes.isRequested(type)
        ? named(event.kind()).orElseGet(() -> new FolderKind(event.kind()))
        : ofType(type);
  }

  private EmailKind ofType(@Nullable String type) {
    if (type == null || type.isBlank()) { // no default: a refund has all fields of a payment
      throw new UnreadableRecord(
          "the header ce_type is missing; for a payment, set it to " + EventTypes.RECEIPT);
    }
    EmailKind kind = byType.get(type);
    if (kind == null) {
      throw new UnreadableRecord("ce_type is not one of " + String.join(", ", byType.keySet()));
    }
    return kind;
  }

  public Optional<EmailKind> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public Collection<EmailKind> all() {
    return byName.values();
  }
}
