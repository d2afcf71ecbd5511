package id.kabar.notification.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.support.KafkaHeaders;

/** Whatever lies in the dead-letter topic becomes a dead letter the database can hold. */
class DeadLetterListenerTest {

  private static final Instant WRITTEN = Instant.parse("2026-11-30T10:00:00Z");
  private static final UUID EVENT = UUID.fromString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e01");
  private static final UUID ORDER = UUID.fromString("01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02");
  private static final Origin ORIGIN = new Origin("order.paid", 2, 17, WRITTEN);

  private final Headers headers = new RecordHeaders();

  @Test
  void readsTheFailureFromTheHeaders() {
    Instant first = Instant.parse("2026-11-30T09:00:00.123456Z");
    Instant last = Instant.parse("2026-11-30T09:01:00.654321Z");
    put(DeadLetterHeaders.CAUSE, "REJECTED");
    put(DeadLetterHeaders.DETAIL, "rejected with 422");
    put(DeadLetterHeaders.EVENT_ID, EVENT.toString());
    put(DeadLetterHeaders.ORDER_ID, ORDER.toString());
    put(DeadLetterHeaders.ATTEMPTS, "3");
    put(DeadLetterHeaders.FIRST_FAILED_AT, first.toString());
    put(DeadLetterHeaders.LAST_FAILED_AT, last.toString());
    put("ce_source", "/order-service");
    DeadLetterHeaders.putOrigin(headers, ORIGIN, "group");

    NewDeadLetter deadLetter = deadLetter("key", "{}");

    assertThat(deadLetter)
        .usingRecursiveComparison()
        .isEqualTo(
            new NewDeadLetter(
                "event:" + EVENT,
                EVENT,
                ORDER,
                Cause.REJECTED,
                "rejected with 422",
                3,
                first,
                last,
                ORIGIN,
                1,
                5L,
                "key".getBytes(UTF_8),
                "{}".getBytes(UTF_8),
                "[[\"ce_source\",\"L29yZGVyLXNlcnZpY2U=\"]]"));
  }

  @Test
  void unreadableRecordKeepsItsReferenceThroughAReplay() {
    DeadLetterHeaders.putOrigin(headers, ORIGIN, "group");
    NewDeadLetter deadLetter = deadLetter(ORDER.toString(), "poison");
    assertThat(deadLetter.reference())
        .isEqualTo("record:order.paid-2@17/" + WRITTEN.toEpochMilli());
    assertThat(deadLetter.orderId()).isEqualTo(ORDER);

    put("dead-letter-reference", "record:order.paid-2@1/1");
    assertThat(deadLetter("key", "poison").reference()).isEqualTo("record:order.paid-2@1/1");
  }

  @Test
  void recordWithoutKabarsHeadersBecomesADeadLetter() {
    NewDeadLetter deadLetter = deadLetter(null, null);
    assertThat(deadLetter.cause()).isEqualTo(Cause.UNEXPECTED);
    assertThat(deadLetter.origin()).isNull();
    assertThat(deadLetter.reference())
        .isEqualTo("record:order.paid.DLT-1@5/" + WRITTEN.toEpochMilli());
    assertThat(deadLetter.lastFailedAt()).isEqualTo(WRITTEN);
  }

  @Test
  void invalidHeaderValuesAreNotStored() {
    put(DeadLetterHeaders.CAUSE, "NEW_KIND_OF_CAUSE");
    put(DeadLetterHeaders.DETAIL, "a\u0000b\n" + "x".repeat(10_000));
    put(DeadLetterHeaders.EVENT_ID, "1-2");
    put(DeadLetterHeaders.ATTEMPTS, "-7");
    put(DeadLetterHeaders.FIRST_FAILED_AT, "+999999999-12-31T23:59:59Z");
    put(DeadLetterHeaders.LAST_FAILED_AT, "yesterday");
    put(KafkaHeaders.DLT_ORIGINAL_TOPIC, "order.paid");
    headers.add(KafkaHeaders.DLT_ORIGINAL_PARTITION, new byte[] {1});
    headers.add("nothing", null);
    headers.add("strange\u0000name", new byte[] {0});

    NewDeadLetter deadLetter = deadLetter("key", "{}");

    assertThat(deadLetter.cause()).isEqualTo(Cause.UNEXPECTED);
    assertThat(deadLetter.detail()).hasSize(500).startsWith("a b x");
    assertThat(deadLetter.eventId()).isNull();
    assertThat(deadLetter.attempts()).isEqualTo(1);
    assertThat(deadLetter.firstFailedAt()).isEqualTo(WRITTEN);
    assertThat(deadLetter.lastFailedAt()).isEqualTo(WRITTEN);
    assertThat(deadLetter.origin()).isNull();
  }

  @Test
  void keepsOnlyTheBeginningOfARecordThatIsTooLargeToBeAnEvent() {
    String atLimit = "x".repeat(1_048_576);

    assertThat(deadLetter("key", atLimit).payload().length).isEqualTo(1_048_576);
    assertThat(deadLetter("key", atLimit + "x").payload().length).isEqualTo(65_536);
    assertThat(deadLetter(atLimit, "{}").recordKey().length).isEqualTo(65_536);
  }

  @Test
  void dropsHeadersThatExceedTheirRoomButNeverTheType() {
    put("huge", "x".repeat(1_000_000));
    put("fills", "x".repeat(65_530));
    put("late", "x");
    put("ce_type", "id.kabar.OrderPaid.v1");

    assertThat(StoredHeaders.read(deadLetter("key", "{}").headers()))
        .extracting(Header::key)
        .containsExactly("fills", "ce_type");
  }

  private void put(String name, String value) {
    headers.add(name, value.getBytes(UTF_8));
  }

  private NewDeadLetter deadLetter(String key, String value) {
    return DeadLetterListener.deadLetterIn(
        new ConsumerRecord<>(
            "order.paid.DLT",
            1,
            5,
            WRITTEN.toEpochMilli(),
            TimestampType.CREATE_TIME,
            0,
            0,
            key == null ? null : key.getBytes(UTF_8),
            value == null ? null : value.getBytes(UTF_8),
            headers,
            Optional.empty()));
  }
}
