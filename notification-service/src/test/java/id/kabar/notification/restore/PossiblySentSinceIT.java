package id.kabar.notification.restore;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.store.GivenStore;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The function {@code possibly_sent_since}. Times are hours of the past four days. The ledger began
 * at hour 10, a restore was declared at 20, records were lost until 30, and its database restarted
 * at 40.
 */
@Tag("slow")
@Tag("sql")
class PossiblySentSinceIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final UUID event = UUID.randomUUID();

  @BeforeAll
  static void defineHours() {
    store.run("create table day_one as select now() - interval '96 hours' as began");
    store.run(
        "create function at_hour(n integer) returns timestamptz return (table day_one) + n * interval '1 hour'");
  }

  @BeforeEach
  void setHorizons() {
    store.run("update reconciliation set covered_from = at_hour(10)");
    store.run(
        """
        update ledger_checkpoint
        set restore_declared_at = at_hour(20), lost_until = at_hour(30), restarted_at = at_hour(40), server = ledger_server()
        """);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          case                                    | occurred | in Kafka | missing | reported | taken | recovered | since
          event after the loss                    | 31       |          | false   |          |       |           |
          event at the end of the loss            | 30       |          | false   |          |       |           | 30
          repeat of an event that Kafka had       | 50       | 25       | false   |          |       |           | 25
          repeat of an event after the loss       | 50       | 31       | false   |          |       |           |
          missing, from before the restart        | 40       |          | true    |          |       |           | 40
          missing, from after the restart         | 41       |          | true    |          |       |           |
          dated before the declared restore       | 50       |          | false   | 20       |       |           | 20
          dated only before the detected loss     | 50       |          | false   | 21       |       |           |
          a date that is no evidence is ignored   | 25       |          | false   | 21       |       |           | 25
          row taken before the loss               | 50       |          | false   |          | 30    |           | 30
          row taken after the loss                | 50       |          | false   |          | 31    |           |
          row taken before the ledger began       | 50       |          | false   |          | 5     |           | 5
          lost row from before the loss           | 50       |          | false   |          | 25    | 25        | 25
          lost row from before the restart        | 50       |          | false   |          | 40    | 40        | 40
          lost row from after the restart         | 50       |          | false   |          | 41    | 41        |
          lost row of a shop whose clock is ahead | 50       |          | false   |          | 25    | 45        | 25
          lost row without a reliable time        | 50       |          | false   |          |       | 45        | 45
          lost row of an earlier installation     | 50       |          | false   |          | 9     | 9         | epoch
          the same, by a clock that is ahead      | 50       |          | false   |          | 9     | 12        | epoch
          """)
  void comparesEachTimeWithItsHorizon(
      String description,
      int occurred,
      @Nullable Integer inKafka,
      boolean missing,
      @Nullable Integer reported,
      @Nullable Integer taken,
      @Nullable Integer recovered,
      @Nullable String since) {
    if (inKafka != null) {
      store.run("insert into unrecorded_event values (?, at_hour(?))", event, inKafka);
    }

    assertThat(since(occurred, missing, reported, taken, recovered)).isEqualTo(since);
  }

  @ParameterizedTest
  @CsvSource({"another server", "restored", "moved", "''", ","})
  void lostRowIsInDoubtUnlessTheLedgerIsVerified(@Nullable String server) {
    store.run("update ledger_checkpoint set server = ?", server);

    assertThat(since(50, false, null, 45, 45)).isEqualTo("45");
    assertThat(since(50, false, null, 45, null)).isNull();
  }

  @Test
  void lostRowIsInDoubtOnceTheLedgerMayHavePrunedIt() {
    store.run("update reconciliation set covered_from = at_hour(-1000)");
    store.run(
        "update ledger_checkpoint set restore_declared_at = null, lost_until = null, restarted_at = null");

    assertThat(since(50, false, null, -70, -70)).isNull();
    assertThat(since(50, false, null, -74, -74)).isEqualTo("-74");
  }

  /** A call that is not inlined costs a query per email. */
  @Test
  void isInlined() {
    assertThat(
            String.join(
                "\n",
                store.texts(
                    "explain (verbose) select d.since from inbox, possibly_sent_since(event_id, occurred_at) d")))
        .contains("unrecorded_event")
        .doesNotContain("possibly_sent_since", "first_occurrence");
  }

  private @Nullable String since(
      int occurred,
      boolean missing,
      @Nullable Integer reported,
      @Nullable Integer taken,
      @Nullable Integer recovered) {
    return store
        .jdbc
        .sql(
            """
            select case when since = 'epoch' then 'epoch' else round(extract(epoch from since - at_hour(0)) / 3600)::text end
            from possibly_sent_since(
                ?, at_hour(?), missing => ?, reported_at => at_hour(?), taken_at => at_hour(?), recovered_from => at_hour(?))
            """)
        .params(event, occurred, missing, reported, taken, recovered)
        .query(String.class)
        .optional()
        .orElse(null);
  }
}
