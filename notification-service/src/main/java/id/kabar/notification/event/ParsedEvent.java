package id.kabar.notification.event;

import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The event of a queued email. An attempt parses it once, and passes it to each step.
 *
 * @param defect why the payload is no event; null if it is one. Only {@link #editableJson} throws
 *     it, because an email whose payload was erased must end as erased, not as a dead letter.
 */
public record ParsedEvent(
    Envelope envelope,
    Content content,
    Visibility visibility,
    Lineage lineage,
    StoredEvent fields,
    @Nullable String defect) {

  public static ParsedEvent of(Envelope envelope) {
    try {
      var fields = new StoredEvent(EventJson.parse(envelope.data()));
      Lineage.validate(fields);
      return of(envelope, fields, null);
    } catch (UnreadableRecord e) {
      return of(envelope, new StoredEvent(MissingNode.getInstance()), e.reason());
    }
  }

  private static ParsedEvent of(Envelope envelope, StoredEvent fields, @Nullable String defect) {
    return new ParsedEvent(
        envelope, fields.content(), fields.visibility(), fields.lineage(), fields, defect);
  }

  /** The event under which order-service keeps the personal fields, the message and the files. */
  public UUID original() {
    return lineage.sources().isEmpty() ? envelope.eventId() : lineage.sources().getFirst();
  }

  /** The number of its order, or else that order's id. */
  public String order() {
    return Objects.requireNonNullElse(fields.text("orderNumber"), envelope.orderId().toString());
  }

  /**
   * Returns a shallow copy, to which the caller may add the personal fields.
   *
   * @throws UnreadableRecord if the payload is no event
   */
  public ObjectNode editableJson() {
    if (defect != null) {
      throw new UnreadableRecord(defect);
    }
    return JsonMapper.shared().createObjectNode().setAll((ObjectNode) fields.json());
  }
}
