package id.kabar.relay.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.Proof;
import id.kabar.relay.outbox.GivenOutbox;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever the archive holds, pruning takes what is too old, little by little, and nothing else.
 */
class ArchivePruneIT {

  private static final int STEP = 10_000;

  private final GivenOutbox outbox = GivenOutbox.fresh();

  static LongStream seeds() {
    long first = Proof.seed("kabar.prune.seed");
    return LongStream.range(first, first + Proof.size("kabar.prunes", 2, 50));
  }

  /** The test and the pruning function must see the same date. */
  @BeforeEach
  void avoidMidnight() {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(LocalTime.of(23, 59)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void exactlyTheOldDaysGoAndNoStepIsLarge(long seed) throws SQLException {
    Random random = new Random(seed);
    int retention = 1 + random.nextInt(20);
    for (int daysAgo = 0; daysAgo < 40; daysAgo++) {
      if (random.nextBoolean()) {
        makePartition(daysAgo);
      }
    }
    fillArchive(random, 30_000); // about half of the days have no partition of their own
    outbox.appendMany(50, 4);
    outbox.execute("update outbox_event set created_at = now() - position % 90 * interval '1 day'");
    List<String> unpublished = outbox.texts("select id from outbox_event order by position");
    List<String> kept =
        outbox.texts(
            """
            select id from outbox_archive
            where (published_at at time zone 'UTC')::date >= (now() at time zone 'UTC')::date - %d
            order by id
            """
                .formatted(retention));

    prune(retention);

    assertThat(outbox.texts("select id from outbox_archive order by id"))
        .as("kept, with retention %d and seed %d", retention, seed)
        .isEqualTo(kept);
    assertThat(outbox.texts("select id from outbox_event order by position"))
        .isEqualTo(unpublished);
  }

  private void prune(int retention) {
    long before = inDefault();
    long gone = STEP;
    while (gone > 0) {
      outbox.relay().execute("select outbox_archive_prune(" + retention + ")");
      long after = inDefault();
      gone = before - after;
      assertThat(gone).as("rows of one step").isBetween(0L, (long) STEP);
      before = after;
    }
  }

  private void makePartition(int daysAgo) {
    outbox.execute(
        """
        set timezone = 'UTC';
        do $$ declare day date := current_date - %d; begin
          execute format('create table outbox_archive_%%s partition of outbox_archive for values from (%%L) to (%%L)',
            to_char(day, 'YYYYMMDD'), day::timestamptz, (day + 1)::timestamptz);
        end $$
        """
            .formatted(daysAgo));
  }

  private void fillArchive(Random random, int rows) {
    outbox.execute(
        """
        select setseed(%s);
        insert into outbox_archive (published_at, id, position, aggregate_type, aggregate_id, event_type, created_at, partition, "offset")
        select now() - random() * interval '39 days', gen_random_uuid(), n, 'Order', 'o', 'OrderPaid', now(), 0, n
        from generate_series(1, %d) n
        """
            .formatted(random.nextDouble(), rows));
  }

  private long inDefault() {
    return outbox.number("select count(*) from outbox_archive_default");
  }
}
