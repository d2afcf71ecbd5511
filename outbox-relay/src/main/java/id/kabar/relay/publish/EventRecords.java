package id.kabar.relay.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Claim.Event;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Turns an event into a record: its topic by its type, its aggregate as key, its payload as it is.
 * Headers follow CloudEvents' Kafka binding; the writer's headers are copied, and missing ones are
 * added.
 *
 * @param topics why no event can go to a topic, or null when they can
 */
record EventRecords(RelaySettings settings, Function<String, @Nullable Failure> topics) {

  private static final JsonFactory JSON = new JsonFactory();

  /** An event that cannot become a record; found before anything of it is sent. */
  static final class UnpublishableEvent extends Exception {

    private final transient Failure failure;

    private UnpublishableEvent(Failure failure) {
      super(failure.reason(), null, false, false);
      this.failure = failure;
    }

    Failure failure() {
      return failure;
    }
  }

  ProducerRecord<byte[], byte[]> record(Event event) throws UnpublishableEvent {
    return new ProducerRecord<>(
        topic(event),
        null,
        null,
        event.aggregateId().getBytes(UTF_8),
        event.payload(),
        headers(event));
  }

  private String topic(Event event) throws UnpublishableEvent {
    String topic = settings.topicOf(event.eventType());
    if (topic == null) {
      throw new UnpublishableEvent(
          Failure.park(
              "No route for event type "
                  + event.eventType()
                  + ": set relay.routes."
                  + event.eventType()
                  + " to its topic, then retry this event"));
    }
    Failure failure = topics.apply(topic);
    if (failure != null) {
      throw new UnpublishableEvent(failure);
    }
    return topic;
  }

  private Headers headers(Event event) throws UnpublishableEvent {
    RecordHeaders headers = new RecordHeaders();
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), event.headers())) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw notFlat(null);
      }
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = json.currentName();
        if (json.nextToken() != JsonToken.VALUE_STRING) {
          throw notFlat(name);
        }
        headers.add(name, json.getString().getBytes(UTF_8));
      }
    } catch (JacksonException e) {
      throw notFlat(null);
    }
    fill(headers, "ce_specversion", "1.0");
    fill(headers, "ce_id", event.id().toString());
    fill(headers, "ce_type", settings.ceTypeOf(event.eventType()));
    fill(headers, "ce_source", "/" + event.aggregateType());
    fill(headers, "ce_subject", event.aggregateId());
    fill(headers, "ce_time", event.createdAt().toString());
    fill(headers, "content-type", "application/json");
    return headers;
  }

  private static void fill(Headers headers, String name, String value) {
    if (headers.lastHeader(name) == null) {
      headers.add(name, value.getBytes(UTF_8));
    }
  }

  private static UnpublishableEvent notFlat(@Nullable String name) {
    return new UnpublishableEvent(
        Failure.park(
            name == null
                ? "headers is not a JSON object"
                : "headers must be a flat JSON object of strings, but \""
                    + name
                    + "\" is not a string"));
  }
}
