package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.Proof;
import id.kabar.relay.outbox.GivenOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The size of the archive does not affect a starting relay. */
@Tag("slow")
class PublishedBeforeIT {

  private static final int PUBLISHED = Proof.size("kabar.published", 20_000, 5_000_000);

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void relayThatStartsReadsNoneOfTheEventsPublishedBefore() {
    outbox.execute("select outbox_archive_extend(2)");
    outbox.execute(
        """
        insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, created_at, partition, "offset")
        select gen_random_uuid(), n, 'Order', 'order-' || n, 'OrderPaid', now(), 0, n from generate_series(1, %d) n
        """
            .formatted(PUBLISHED));
    outbox.append("a");

    try (GivenRelay _ = new GivenRelay(outbox, topic).start()) {
      outbox.awaitPublished();
    }

    // PostgreSQL learns what a session has read when the session ends
    outbox.relay().disconnect();
    await()
        .until(
            () ->
                outbox.number(
                        """
                        select count(*) from pg_stat_activity
                        where datname = current_database() and usename = 'outbox_relay'
                        """)
                    == 0);
    await().until(() -> ofTheArchive("n_tup_ins") == PUBLISHED + 1);
    assertThat(ofTheArchive("seq_tup_read")).isZero();
    assertThat(ofTheArchive("coalesce(idx_tup_fetch, 0)")).isZero();
  }

  private long ofTheArchive(String statistic) {
    return outbox.number(
        "select sum(%s) from pg_stat_user_tables where relname like 'outbox_archive%%'"
            .formatted(statistic));
  }
}
