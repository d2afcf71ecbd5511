package id.kabar.notification.deadletter;

import static id.kabar.notification.OrderPaidRecords.header;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.store.PayloadPages;
import id.kabar.testservers.TestKafka;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * What the dead-letter topic holds of a record that failed permanently. A copy that the topic does
 * not accept is kept, blocks no others, and is written once.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class DeadLetterCopiesIT extends RunningService {

  @Autowired MeterRegistry meters;

  @BeforeEach
  void awaitTheTopic() {
    try (Admin admin = TestKafka.shared().admin()) {
      eventually()
          .until(() -> admin.listTopics().names().get().contains(settings.topics().deadLetters()));
    }
  }

  @AfterEach
  void restoreTheTopic() throws Exception {
    limitDeadLetters("2097152");
  }

  @Test
  void failedCopyIsRepeatedUntilItSucceeds() throws Exception {
    limitDeadLetters("100");
    UUID bad = UUID.randomUUID();
    PROVIDER.answersFor(bad, 422);
    records().paid(bad, UUID.randomUUID());
    awaitDeadLetter(bad, "OPEN REJECTED");
    double before = unpublished();
    eventually().until(() -> unpublished() > before);
    awaitSent(records().paid());
    assertThat(deadLetters().of(bad)).isEmpty();

    limitDeadLetters("2097152");

    eventually().until(() -> !deadLetters().of(bad).isEmpty());
    assertThat(deadLetters().of(bad)).hasSize(1);
  }

  /** The second is larger than the producer takes, a hundred more than the topic does. */
  @Test
  void oversizedDeadLettersNeitherBlockNorDuplicateOthers() throws Exception {
    limitDeadLetters("4000");
    double before = unpublished();
    jdbc.sql(
            """
            insert into dead_letter
                (reference, cause, detail, state, attempts, first_failed_at, last_failed_at, record_key, payload, headers)
            select 'letter:' || n, 'POISON', 'not JSON', 'OPEN', 1, now(), now(), convert_to('letter-' || n, 'UTF8'),
                   convert_to(repeat('x', case when n in (1, 103) then 1 when n = 2 then 2200000 else 9000 end), 'UTF8'),
                   '[]'
            from generate_series(1, 103) n
            """)
        .update();
    try {
      eventually().until(() -> !deadLettersWithKey("letter-103").isEmpty());
      eventually().until(() -> unpublished() >= before + 202); // each was tried twice
      assertThat(deadLettersWithKey("letter-1")).hasSize(1);
      assertThat(deadLettersWithKey("letter-103")).hasSize(1);
    } finally {
      jdbc.sql("delete from dead_letter where reference like 'letter:%'").update();
    }
  }

  @Test
  void largeDeadLettersAreReadAFewAtATimeAndBlockNoLaterOne() throws Exception {
    limitDeadLetters("4000");
    jdbc.sql(
            """
            insert into dead_letter
                (reference, cause, detail, state, attempts, first_failed_at, last_failed_at, record_key, payload, headers)
            select 'large:' || n, 'POISON', 'not JSON', 'OPEN', 1, now(), now(), convert_to('large-' || n, 'UTF8'),
                   convert_to(repeat('x', case when n = 7 then 1 else 1000000 end), 'UTF8'), '[]'
            from generate_series(1, 7) n
            """)
        .update();
    try {
      String all = "select id, payload from dead_letter where reference like 'large:%'";
      assertThat(jdbc.sql(PayloadPages.limited(all)).query().listOfRows()).hasSize(5);
      eventually().until(() -> !deadLettersWithKey("large-7").isEmpty());
    } finally {
      jdbc.sql("delete from dead_letter where reference like 'large:%'").update();
    }
  }

  /** Takes over a minute, for which the tasks must fail. */
  @Test
  void failingTasksAppearInDoctorWithoutCustomerDataAndRecover(CapturedOutput log) {
    jdbc.sql(
            """
            delete from expected_event; -- another test's missing event would make the state DELAYED
            revoke delete on attention_outcome from current_user;
            create function refuse_mark() returns trigger language plpgsql as $$ begin raise 'not for ani@example.com'; end $$;
            create trigger refuse_mark before update of dead_letter_offset on dead_letter for each row execute function refuse_mark();
            insert into dead_letter (reference, cause, detail, state, attempts, first_failed_at, last_failed_at, record_key, payload, headers)
            values ('unmarked', 'POISON', 'not JSON', 'OPEN', 1, now(), now(), 'unmarked', 'x', '[]')
            """)
        .update();
    try {
      eventually().atMost(Duration.ofMinutes(3)).until(() -> failingTasks() == 2);

      assertThat(operator().get("/diagnostics").toString())
          .contains(
              "The task AttentionOutcomes.post keeps failing",
              "permission denied for table attention_outcome",
              "The task DeadLetterCopies.copy keeps failing",
              "SQL state P0001")
          .doesNotContain("ani@");
      eventually()
          .untilAsserted(
              () ->
                  assertThat(operator().get("/flow").toString())
                      .contains("UNKNOWN", "TASK_FAILING", "DeadLetterCopies.copy"));
      assertThat(deadLettersWithKey("unmarked")).as("one per doubled pause").hasSizeBetween(2, 11);
    } finally {
      jdbc.sql(
              """
              grant delete on attention_outcome to current_user;
              drop function refuse_mark cascade;
              delete from dead_letter where reference = 'unmarked'
              """)
          .update();
    }

    eventually().until(() -> failingTasks() == 0);
    assertThat(operator().get("/diagnostics").toString()).doesNotContain("keeps failing");
    assertThat(log.getAll())
        .containsOnlyOnce("Task AttentionOutcomes.post failed")
        .contains("Task AttentionOutcomes.post works again")
        .doesNotContain("not for ani@", "scheduled task");
  }

  private double failingTasks() {
    return meters.get("notification.tasks.failing").gauge().value();
  }

  @Test
  void deletedTopicIsRecreated() throws Exception {
    try (Admin admin = TestKafka.shared().admin()) {
      admin.deleteTopics(List.of(settings.topics().deadLetters())).all().get();
    }
    PROVIDER.answers(422);
    UUID event = records().paid();
    awaitDeadLetter(event, "OPEN REJECTED");
    eventually().ignoreExceptions().until(() -> deadLetters().of(event).size() == 1);
  }

  private double unpublished() {
    return meters.counter("notification.dead_letter.unpublished").count();
  }

  private void limitDeadLetters(String bytes) throws Exception {
    TestKafka.shared().configure(settings.topics().deadLetters(), "max.message.bytes", bytes);
  }

  @Test
  void poisonIsDeadLetteredOnceWithItsCauseAndTheNextRecordIsProcessed() {
    String fine = OrderPaidRecords.json(UUID.randomUUID(), UUID.randomUUID());
    String type = "id.kabar.OrderPaid.v1";
    List<String> keys = Stream.generate(() -> UUID.randomUUID().toString()).limit(9).toList();
    records().value(0, keys.get(0), "not json " + OrderPaidRecords.ADDRESS, type);
    records().value(0, keys.get(1), "", type);
    records().value(0, keys.get(2), null, type);
    records().value(0, keys.get(3), fine.replace("15000000", "\"much\""), type);
    records().value(0, keys.get(4), fine.replace("customerEmail", "email"), type);
    records().value(0, keys.get(5), fine, "id.kabar.OrderPaid.v2");
    records().value(0, keys.get(6), fine, null);
    records().value(0, keys.get(7), "\"" + "x".repeat(999_998) + "\"", type);
    records().value(0, keys.get(8), "[".repeat(50_000), type);
    UUID next = UUID.randomUUID();
    records().value(0, "next", OrderPaidRecords.json(next, UUID.randomUUID()), type);

    awaitSent(next);
    for (String key : keys) {
      eventually().until(() -> deadLettersOfOrder(key), List.of("OPEN POISON")::equals);
      List<ConsumerRecord<byte[], byte[]>> dead =
          eventually().until(() -> deadLettersWithKey(key), found -> !found.isEmpty());
      assertThat(dead).hasSize(1);
      assertThat(dead.getFirst().partition()).isEqualTo(0);
      assertThat(header(dead.getFirst(), "dead-letter-cause")).isEqualTo("POISON");
    }
    assertThat(PROVIDER.calls()).isEqualTo(1);
  }

  @Test
  void copyHasItsCauseAndOriginButNoStackTrace() {
    PROVIDER.answers(400);
    UUID event = records().paid();
    awaitDeadLetter(event, "OPEN REJECTED");
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);

    ConsumerRecord<byte[], byte[]> original = records().of(event).getFirst();
    ConsumerRecord<byte[], byte[]> dead =
        eventually().until(() -> deadLetters().of(event), copies -> !copies.isEmpty()).getFirst();
    assertThat(dead.key()).isEqualTo(original.key());
    assertThat(dead.value()).isEqualTo(original.value());
    assertThat(dead.partition()).isEqualTo(original.partition());
    assertThat(header(dead, "dead-letter-cause")).isEqualTo("REJECTED");
    assertThat(header(dead, "dead-letter-detail")).isEqualTo("HTTP 400");
    assertThat(header(dead, "dead-letter-attempts")).isEqualTo("1");
    assertThat(header(dead, "dead-letter-first-failed-at")).endsWith("Z");
    assertThat(header(dead, "dead-letter-last-failed-at")).endsWith("Z");
    assertThat(header(dead, "kafka_dlt-original-topic")).isEqualTo(settings.topics().orderPaid());
    assertThat(
            ByteBuffer.wrap(dead.headers().lastHeader("kafka_dlt-original-offset").value())
                .getLong())
        .isEqualTo(original.offset());
    assertThat(header(dead, "ce_type")).isEqualTo("id.kabar.OrderPaid.v1");
    for (Header header : dead.headers()) {
      assertThat(header.key()).doesNotContain("stacktrace", "exception");
      assertThat(new String(header.value(), UTF_8))
          .doesNotContain("at id.kabar", "\tat ", OrderPaidRecords.ADDRESS);
    }
  }

  private List<String> deadLettersOfOrder(String order) {
    return jdbc.sql(
            "select state || ' ' || cause from dead_letter where order_id = cast(? as uuid)")
        .param(order)
        .query(String.class)
        .list();
  }

  private List<ConsumerRecord<byte[], byte[]>> deadLettersWithKey(String key) {
    return deadLetters().all().stream()
        .filter(record -> Arrays.equals(record.key(), key.getBytes(UTF_8)))
        .toList();
  }
}
