package id.kabar.notification.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.UUID;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.support.KafkaHeaders;

/** What records of the dead-letter topic tell in their headers, beside those of their event. */
public final class DeadLetterHeaders {

  public static final String CAUSE = "dead-letter-cause";
  public static final String DETAIL = "dead-letter-detail";
  public static final String EVENT_ID = "dead-letter-event-id";
  public static final String ORDER_ID = "dead-letter-order-id";
  public static final String ATTEMPTS = "dead-letter-attempts";
  public static final String FIRST_FAILED_AT = "dead-letter-first-failed-at";
  public static final String LAST_FAILED_AT = "dead-letter-last-failed-at";
  public static final String ID = "dead-letter-id";

  private static final String REFERENCE = "dead-letter-reference";

  private static final int LONGEST_TEXT = 500;

  private DeadLetterHeaders() {}

  /** Returns the headers of the record that failed, as the database keeps them. */
  public static String original(Headers headers) {
    return StoredHeaders.write(
        headers, name -> !name.startsWith("dead-letter-") && !name.startsWith("kafka_dlt-"));
  }

  /** The dead letter from which the early 0.1.0 build republished this record, or null. */
  public static @Nullable String reference(Headers headers) {
    return text(headers, REFERENCE);
  }

  public static void put(Headers headers, String name, @Nullable Object value) {
    headers.remove(name);
    if (value != null) {
      headers.add(name, value.toString().getBytes(UTF_8));
    }
  }

  /** Writes where the event came from as Spring's {@code DeadLetterPublishingRecoverer} does. */
  public static void putOrigin(Headers headers, Origin origin, String group) {
    put(headers, KafkaHeaders.DLT_ORIGINAL_TOPIC, origin.topic());
    headers.add(
        KafkaHeaders.DLT_ORIGINAL_PARTITION,
        ByteBuffer.allocate(Integer.BYTES).putInt(origin.partition()).array());
    headers.add(KafkaHeaders.DLT_ORIGINAL_OFFSET, bytes(origin.offset()));
    headers.add(KafkaHeaders.DLT_ORIGINAL_TIMESTAMP, bytes(origin.at().toEpochMilli()));
    put(headers, KafkaHeaders.DLT_ORIGINAL_TIMESTAMP_TYPE, "CreateTime");
    put(headers, KafkaHeaders.DLT_ORIGINAL_CONSUMER_GROUP, group);
  }

  private static byte[] bytes(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  /** Null unless it is told in whole. */
  public static @Nullable Origin origin(Headers headers) {
    String topic = text(headers, KafkaHeaders.DLT_ORIGINAL_TOPIC);
    ByteBuffer partition = number(headers, KafkaHeaders.DLT_ORIGINAL_PARTITION, Integer.BYTES);
    ByteBuffer offset = number(headers, KafkaHeaders.DLT_ORIGINAL_OFFSET, Long.BYTES);
    ByteBuffer at = number(headers, KafkaHeaders.DLT_ORIGINAL_TIMESTAMP, Long.BYTES);
    return topic == null || partition == null || offset == null || at == null
        ? null
        : new Origin(topic, partition.getInt(), offset.getLong(), Origin.time(at.getLong()));
  }

  private static @Nullable ByteBuffer number(Headers headers, String name, int bytes) {
    Header header = headers.lastHeader(name);
    return header == null || header.value() == null || header.value().length != bytes
        ? null
        : ByteBuffer.wrap(header.value());
  }

  /** Returns a header as one line of text, fit for the database; null if it says nothing. */
  public static @Nullable String text(Headers headers, String name) {
    String text = StoredHeaders.text(headers, name);
    if (text == null || text.isBlank()) {
      return null;
    }
    String line = text.replaceAll("\\p{Cntrl}", " ").strip();
    return line.length() <= LONGEST_TEXT ? line : line.substring(0, LONGEST_TEXT);
  }

  /** Returns the id that a text is; null if it is none. */
  public static @Nullable UUID uuid(byte @Nullable [] text) {
    try {
      return text == null ? null : UUID.fromString(new String(text, UTF_8));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  public static @Nullable UUID uuid(Headers headers, String name) {
    Header header = headers.lastHeader(name);
    return header == null ? null : uuid(header.value());
  }
}
