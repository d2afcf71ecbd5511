package id.kabar.notification.event;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Writes the events of the shop's copies and of resends. {@link Lineage} recognizes them. */
public final class DerivedEvents {

  /** Field of the shop's copy: the shop's address. */
  public static final String COPY_TO = "copyTo";

  /** Field of a resent MIME message: its Date, which every attempt must repeat. */
  public static final String RESENT_AT = "resentAt";

  /** Field of a resent email whose recipient is not the order's customer. */
  public static final String OTHER_RECIPIENT = "otherRecipient";

  /** Field of a resent email that has another recipient, although the original had not. */
  public static final String REDIRECTED = "redirected";

  private DerivedEvents() {}

  /**
   * Returns nothing for an email that is confidential, or a copy itself.
   *
   * @param mark distinguishes the copies of one email; null for the first
   */
  public static Optional<Envelope> shopCopy(
      Envelope original, UUID id, String to, @Nullable UUID mark) {
    ObjectNode event = EventJson.parse(original.data());
    if (event.has(Lineage.COPY_OF) || new StoredEvent(event).visibility().isConfidential()) {
      return Optional.empty();
    }
    event.put(Lineage.COPY_OF, original.eventId().toString()).put(COPY_TO, to);
    if (mark != null) {
      event.put(ReportKey.COPY_MARK, mark.toString());
    }
    return Optional.of(derive(original, id, event));
  }

  /**
   * Returns the same email under a new id.
   *
   * @param to a one-off recipient, which no correction of the order changes; null for the event's
   *     own. With one, the original must be complete, because no personal fields are fetched later
   */
  public static Envelope resend(
      Envelope original, UUID newEventId, @Nullable String to, Instant now) {
    ObjectNode event = EventJson.parse(original.data());
    if (new StoredEvent(event).content() instanceof Content.Mime) {
      event.put(RESENT_AT, now.toString());
    }
    if (!event.has(Lineage.RESEND_OF)) {
      event.put(Lineage.RESEND_OF, original.eventId().toString());
    }
    if (to != null) {
      if (!event.hasNonNull(OTHER_RECIPIENT)) {
        event.put(OTHER_RECIPIENT, true).put(REDIRECTED, true);
      }
      event.put(event.has(Lineage.COPY_OF) ? COPY_TO : "customerEmail", to);
    }
    return derive(original, newEventId, event);
  }

  /** Makes the event of a test email go to this address, even if it is that of a copy. */
  public static void addressTestTo(ObjectNode event, String to) {
    event.put("customerEmail", to).remove(Lineage.COPY_OF);
  }

  private static Envelope derive(Envelope original, UUID id, ObjectNode event) {
    byte[] data = EventJson.write(event.put("eventId", id.toString()));
    return new Envelope(id, original.orderId(), original.type(), data);
  }
}
