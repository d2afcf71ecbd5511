package id.kabar.notification.deadletter;

import static id.kabar.notification.event.DeadLetterHeaders.text;
import static id.kabar.notification.event.DeadLetterHeaders.uuid;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Origin;
import id.kabar.notification.store.Cause;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/**
 * Stores the dead letters that other producers, such as version 0.1.0, write to the dead-letter
 * topic. This service's own copies carry an id header and are skipped.
 */
@Component
class DeadLetterListener {

  private final DeadLetters deadLetters;

  DeadLetterListener(DeadLetters deadLetters) {
    this.deadLetters = deadLetters;
  }

  @KafkaListener(
      id = "dead-letters",
      clientIdPrefix = "notification-service-dead-letters",
      topics = "${notification.topics.dead-letters:order.paid.DLT}",
      groupId = "${notification.dead-letters.group:notification-service-dead-letters}",
      concurrency = "1")
  void on(ConsumerRecord<byte[], byte @Nullable []> record) {
    if (record.headers().lastHeader(DeadLetterHeaders.ID) == null) {
      deadLetters.add(deadLetterIn(record));
    }
  }

  static NewDeadLetter deadLetterIn(ConsumerRecord<byte[], byte @Nullable []> record) {
    Headers headers = record.headers();
    Origin own = Origin.of(record);
    Origin origin = DeadLetterHeaders.origin(headers);
    UUID event = uuid(headers, DeadLetterHeaders.EVENT_ID);
    UUID order = uuid(headers, DeadLetterHeaders.ORDER_ID);
    String known = DeadLetterHeaders.reference(headers);
    String attempts = Objects.requireNonNullElse(text(headers, DeadLetterHeaders.ATTEMPTS), "");
    String reference =
        event != null
            ? "event:" + event // else it is known by the record it came in
            : NewDeadLetter.referenceOf(origin != null ? origin : own);
    return new NewDeadLetter(
        known != null ? known : reference,
        event,
        order != null ? order : uuid(record.key()),
        cause(text(headers, DeadLetterHeaders.CAUSE)),
        Objects.requireNonNullElse(text(headers, DeadLetterHeaders.DETAIL), "no reason given"),
        attempts.matches("[0-9]{1,9}") ? Integer.parseInt(attempts) : 1,
        time(text(headers, DeadLetterHeaders.FIRST_FAILED_AT), own.at()),
        time(text(headers, DeadLetterHeaders.LAST_FAILED_AT), own.at()),
        origin,
        own.partition(),
        own.offset(),
        record.key(),
        record.value(),
        DeadLetterHeaders.original(headers));
  }

  private static Cause cause(@Nullable String name) {
    return Arrays.stream(Cause.values())
        .filter(cause -> cause.name().equals(name))
        .findFirst()
        .orElse(Cause.UNEXPECTED);
  }

  /** Returns a time that the database can hold. */
  private static Instant time(@Nullable String text, Instant otherwise) {
    try {
      return text == null || !text.matches("[0-9]{4}-[0-9T:.-]+Z")
          ? otherwise
          : Instant.parse(text);
    } catch (DateTimeException e) {
      return otherwise;
    }
  }
}
