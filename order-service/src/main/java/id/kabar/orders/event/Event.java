package id.kabar.orders.event;

import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.values.customer.PersonalFields;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Something that causes an email. Each event carries all that its email needs. */
public sealed interface Event permits OrderEvent, EmailRequested {

  UUID eventId();

  Addressee addressee();

  /** The order's id, or that of an email without an order. It is the key in Kafka. */
  UUID aggregateId();

  /** When Kabar recorded it. Consumers compare this with their own clocks and checkpoints. */
  Instant occurredAt();

  EventPosition position();

  /** The outbox event types. */
  static Stream<String> types() {
    return Stream.of(Event.class, OrderEvent.class, ParcelEvent.class)
        .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
        .filter(Class::isRecord)
        .map(Class::getSimpleName);
  }

  /** The outbox event type, which selects the topic. */
  default String type() {
    return getClass().getSimpleName();
  }

  default String cloudEventType() {
    return "id.kabar." + type() + ".v1";
  }

  /**
   * Serializes the event. The headers follow the CloudEvents Kafka binding in binary mode.
   *
   * @param personalFields false omits them; the consumer then requests them from this service
   */
  default Outbox.Event toOutboxEvent(JsonMapper json, boolean personalFields) {
    String aggregateId = aggregateId().toString();
    return new Outbox.Event(
        eventId(),
        addressee() instanceof OrderSnapshot ? "Order" : "Email",
        aggregateId,
        type(),
        json.writeValueAsString(personalFields ? complete(json) : withoutPersonalFields(json)),
        Map.of(
            "ce_specversion",
            "1.0",
            "ce_id",
            eventId().toString(),
            "ce_type",
            cloudEventType(),
            "ce_source",
            "/order-service",
            "ce_subject",
            aggregateId,
            "ce_time",
            occurredAt().toString(),
            "content-type",
            "application/json"));
  }

  /**
   * Consumers may read {@code items} with an integer quantity and an unsigned price, as the schema
   * states. Other items go into the field {@code lines}, which such consumers ignore.
   */
  private Object complete(JsonMapper json) {
    if (!(addressee() instanceof OrderSnapshot order) || order.receipt().hasOnlyPlainItems()) {
      return this;
    }
    ObjectNode payload = json.valueToTree(this);
    return payload.set("lines", payload.remove("items"));
  }

  private ObjectNode withoutPersonalFields(JsonMapper json) {
    ObjectNode payload = json.valueToTree(this);
    return payload
        .remove(PersonalFields.OPTIONAL)
        .put(PersonalFields.ADDRESS, "ask-order-service@kabar.invalid");
  }
}
