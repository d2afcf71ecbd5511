package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.TestPostgres;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What cannot be marked published is not sent again and again. */
@Tag("slow")
class MarkingFailureIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  /** No fix locks a table: dropping the trigger from each partition can deadlock with the relay. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          revoke delete on outbox_event from outbox_relay   | grant delete on outbox_event to outbox_relay   | permission denied
          create trigger disk_is_full before insert on outbox_archive for each row execute function disk_full() | create or replace function disk_full() returns trigger language plpgsql as $$ begin return new; end $$ | SQL state 53100
          """)
  void relayThatCannotMarkEventsStopsPublishingAndReportsWhy(
      String breaks, String fixes, String reason) {
    outbox.execute(
        """
        create function disk_full() returns trigger language plpgsql as $$ begin
          raise exception 'could not extend file: No space left on device' using errcode = 'disk_full';
        end $$
        """);
    outbox.execute(breaks);
    outbox.appendMany(100, 2);
    try (GivenRelay relay = new GivenRelay(outbox, topic).start()) {
      awaitFailedBatches(relay);

      assertAtMostOneCopyPerWorker();
      assertThat(relay.database.outage().reason()).contains("publishing is suspended", reason);

      outbox.execute(fixes);
      outbox.awaitPublished();
      assertThat(relay.database.outage()).isNull();
    }
    assertThat(outbox.archived()).isEqualTo(200);
    assertThat(topic.ids().stream().distinct()).hasSize(200);
  }

  @Test
  void rejectionThatCannotBeRecordedStopsPublishingToo() {
    outbox.execute("revoke update on outbox_event from outbox_relay");
    outbox.append("OrderShipped", "key-1", "{}"); // no route
    outbox.appendMany(20, 1);
    try (GivenRelay relay = new GivenRelay(outbox, topic).start()) {
      awaitFailedBatches(relay);

      assertAtMostOneCopyPerWorker();
    }
  }

  @Test
  void readOnlyDatabaseGetsNothingPublished() {
    outbox.append("a");
    String database = outbox.texts("select current_database()").getFirst();
    TestPostgres.shared()
        .admin()
        .execute("alter database " + database + " set default_transaction_read_only = on");
    try (GivenRelay relay = new GivenRelay(outbox, topic).start()) {
      await().until(() -> relay.database.outage() != null);

      assertThat(relay.database.outage().reason()).contains("read-only transaction");
      assertThat(topic.ids()).isEmpty();
    }
  }

  /**
   * PostgreSQL releases the buckets when a statement fails, so the second worker can claim them
   * before the first has learned of the failure.
   */
  private void assertAtMostOneCopyPerWorker() {
    List<UUID> ids = topic.ids();
    assertThat(ids)
        .allSatisfy(id -> assertThat(Collections.frequency(ids, id)).isLessThanOrEqualTo(2));
  }

  private static void awaitFailedBatches(GivenRelay relay) {
    await().until(() -> relay.database.outage() != null);
    long batches = relay.meters.timer("outbox.claim").count();
    await().until(() -> relay.meters.timer("outbox.claim").count() >= batches + 4);
  }
}
