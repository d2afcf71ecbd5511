package id.kabar.relay.outbox;

import static id.kabar.relay.outbox.OutboxIT.claim;
import static id.kabar.relay.outbox.OutboxIT.confirmed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.PostgresServer;
import id.kabar.relay.Settings;
import id.kabar.relay.monitoring.OutboxStatus;
import id.kabar.relay.outbox.Outbox.Confirmed;
import id.kabar.relay.publish.GivenRelay;
import id.kabar.relay.publish.GivenTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the outbox's tables allow, to whom, and how they are kept. */
@Tag("slow")
@Tag("sql")
class OutboxTablesIT {

  private final GivenOutbox given = GivenOutbox.fresh();

  @Test
  void onlyARejectedEventMayWait() {
    given.append("a");

    assertThatException()
        .isThrownBy(() -> given.execute("update outbox_event set due_at = now()"))
        .withMessageContaining("only_a_refused_event_waits");
  }

  @Test
  void archiveHasItsDaysAheadHoweverManyRelaysMakeThem() {
    List<CompletableFuture<Void>> relays =
        IntStream.range(0, 5)
            .mapToObj(
                i ->
                    CompletableFuture.runAsync(
                        () -> given.relay().execute("select outbox_archive_extend(7)")))
            .toList();

    assertThat(relays)
        .allSatisfy(relay -> assertThat(relay).succeedsWithin(Duration.ofSeconds(30)));
    assertThat(partitions()).hasSize(8);
  }

  @Test
  void eventsAreArchivedUnderAPublicationOfAllTables() throws SQLException {
    given.owner().as(PostgresServer.SUPERUSER).execute("create publication p for all tables");

    assertArchivesAnEvent(given);
  }

  @Test
  void eventsAreArchivedInTheSchemaWithoutReplicaIdentities() throws SQLException {
    GivenOutbox older = GivenOutbox.withoutTables();
    older.migrate(GivenOutbox.MIGRATIONS.subList(0, 2));

    assertArchivesAnEvent(older);
  }

  private static void assertArchivesAnEvent(GivenOutbox given) throws SQLException {
    given.append("a");
    try (Outbox outbox = given.session()) {
      outbox.markPublished(confirmed(claim(outbox, 64, 500)), true);
    }
    assertThat(given.archived()).isEqualTo(1);
  }

  @Test
  void partitionFromBeforeTheMigrationsCommitGetsItsReplicaIdentity() {
    given.relay().execute("select outbox_archive_extend(1)");
    String tomorrow = Collections.max(partitions());
    given.execute("alter table " + tomorrow + " replica identity default");

    given.relay().execute("select outbox_archive_extend(1)");

    assertThat(given.texts("select relreplident from pg_class where relname = '" + tomorrow + "'"))
        .containsExactly("f");
  }

  @Test
  void bucketFollowsTheAggregateWhateverAWriterSets() {
    String bucket = "select bucket from outbox_event";

    given.execute(
        """
        insert into outbox_event (bucket, aggregate_type, aggregate_id, event_type, payload)
        values (9, 'Order', '%s', 'OrderPaid', '{}')
        """
            .formatted(given.keyInBucket(5)));
    assertThat(given.number(bucket)).isEqualTo(5);

    given.execute("update outbox_event set bucket = 9");
    assertThat(given.number(bucket)).isEqualTo(5);

    given.execute("update outbox_event set aggregate_id = '" + given.keyInBucket(63) + "'");
    assertThat(given.number(bucket)).isEqualTo(63);
  }

  @Test
  void archiveKeepsThePayloadOnlyIfConfigured() throws SQLException {
    given.append("OrderPaid", "a", "{\"n\":1}");
    given.append("OrderPaid", "b", "{\"n\":2}");
    try (Outbox outbox = given.session()) {
      List<Confirmed> all = confirmed(claim(outbox, 64, 500));
      outbox.markPublished(all.subList(0, 1), true);
      outbox.markPublished(all.subList(1, 2), false);
    }
    assertThat(given.texts("select payload::text from outbox_archive order by position"))
        .containsExactly("{\"n\":1}", null);
  }

  @Test
  void statusShowsTheDaysAheadAndTheOldestSnapshot() throws SQLException {
    try (GivenRelay relay = new GivenRelay(given, Settings.defaults(), Map.of());
        Connection writer = given.owner().connect()) {
      assertThat(relay.monitor.measureNow().archiveDaysAhead()).isZero();
      given.relay().execute("select outbox_archive_extend(7)");
      assertThat(relay.monitor.measureNow().archiveDaysAhead()).isEqualTo(7);

      writer.setAutoCommit(false);
      GivenOutbox.append(writer, "OrderPaid", "a", "{}");
      for (int i = 0; i < 20; i++) {
        given.append("b");
      }
      assertThat(relay.monitor.measureNow().oldestXminAge()).isBetween(20L, 10_000L);
    }
  }

  @Test
  void statusCountsWithoutReadingEverything() {
    given.appendMany(10, 2);
    given.execute(
        """
        update outbox_event set attempts = 5, parked_at = now()
        where position in (select position from outbox_event order by position limit 3)
        """);
    try (GivenRelay relay = new GivenRelay(given, Settings.defaults(), Map.of())) {
      OutboxStatus status = relay.monitor.measureNow();

      assertThat(status.pending()).isEqualTo(20);
      assertThat(status.parked()).isEqualTo(3);
      assertThat(status.oldestDue()).isPositive().isLessThan(Duration.ofMinutes(1));
    }
  }

  private List<String> partitions() {
    return given.texts(
        "select relname from pg_class where relname ~ '^outbox_archive_[0-9]+$' and relkind = 'r'");
  }

  @Test
  void whatIsDueIsMeasuredBehindManyParkedEvents() throws SQLException {
    GivenOutbox outbox = GivenOutbox.fresh();
    outbox.appendTo(outbox.keyInBucket(5), 300);
    outbox.execute("update outbox_event set attempts = 5, parked_at = now()");
    try (GivenRelay relay = new GivenRelay(outbox, GivenTopic.fresh());
        Outbox session = outbox.session(relay.watermarks)) {
      outbox.append(outbox.neighbourInBucket(5));

      await()
          .untilAsserted(
              () -> {
                claim(session, 8, 500); // by a relay that cannot publish
                session.rollback();
                relay.monitor.measure();
                assertThat(relay.monitor.last().buckets().get(5).due()).isEqualTo(1);
              });
    }
  }
}
