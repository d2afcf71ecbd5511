package id.kabar.relay.outbox;

import static id.kabar.relay.outbox.OutboxIT.claim;
import static id.kabar.relay.outbox.OutboxIT.confirmed;
import static id.kabar.relay.outbox.OutboxIT.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.Claim.Event;
import id.kabar.relay.outbox.Outbox.Confirmed;
import id.kabar.relay.outbox.Outbox.Rejected;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a claimed event once Kafka has confirmed or rejected it. */
@Tag("slow")
@Tag("sql")
class MarkingIT {

  private final GivenOutbox given = GivenOutbox.fresh();

  @Test
  void rejectedEventComesAgainOnceDueAndItsAggregateBehindIt() throws SQLException {
    UUID first = given.append("a");
    UUID second = given.append("a");
    try (Outbox outbox = given.session()) {
      Claim claim = claim(outbox, 8, 500);
      reject(outbox, claim.events().getFirst(), "not now", 5);
      assertThat(claim(outbox, 8, 500).events()).isEmpty();
      outbox.rollback();

      given.execute("update outbox_event set due_at = now() - interval '1 ms' where attempts > 0");

      assertThat(ids(claim(outbox, 8, 500))).containsExactly(first, second);
    }
  }

  @Test
  void rejectionsBackOffByTheDatabasesClockAndParkInTheEnd() throws SQLException {
    given.append("a");
    List<Long> waits = new ArrayList<>();
    try (Outbox outbox = given.session()) {
      for (int attempt = 1; attempt <= 3; attempt++) {
        Event event = claim(outbox, 8, 500).events().getFirst();
        List<UUID> parked = reject(outbox, event, "x".repeat(900), 3);
        assertThat(parked).hasSize(attempt == 3 ? 1 : 0);
        waits.add(
            given.number(
                "select round(extract(epoch from due_at - clock_timestamp())) from outbox_event"));
        given.execute("update outbox_event set due_at = now() where parked_at is null");
      }
    }
    assertThat(waits).containsExactly(1L, 4L, 16L);
    assertThat(given.number("select attempts from outbox_event")).isEqualTo(3);
    assertThat(given.number("select length(last_error) from outbox_event")).isEqualTo(500);
    assertThat(given.parked()).isEqualTo(1);
  }

  @Test
  void marksExactlyWhatWasConfirmed() throws SQLException {
    given.appendMany(10, 3);
    try (Outbox outbox = given.session()) {
      Claim claim = claim(outbox, 64, 500);
      List<Confirmed> some = confirmed(claim).subList(0, 7);

      outbox.markPublished(some, true);

      assertThat(given.texts("select id from outbox_archive"))
          .containsExactlyInAnyOrderElementsOf(
              some.stream().map(c -> c.event().id().toString()).toList());
      assertThat(given.pending()).isEqualTo(23);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "delete from outbox_event, 2",
    "update outbox_event set aggregate_type = 'Nobody sent this', 3"
  })
  void marksNothingWhenAClaimedRowHasChanged(String change, int left) throws SQLException {
    given.appendMany(1, 3);
    try (Outbox outbox = given.session()) {
      Claim claim = claim(outbox, 8, 500);
      given.execute(change + " where position = 2");

      assertMarksNothing(outbox, claim);
    }
    assertThat(given.pending()).isEqualTo(left);
    assertThat(given.archived()).isZero();
  }

  /** A row's place is another's as soon as it was vacuumed: its position has to fit as well. */
  @Test
  void doesNotMarkAnotherEventThatReusesTheCtid() throws SQLException {
    given.appendMany(1, 3);
    try (Outbox outbox = given.session()) {
      Claim claim = claim(outbox, 8, 500);
      outbox.rollback(); // or its snapshot would keep the row's place
      given.execute("delete from outbox_event where position = 2");
      await("no snapshot, such as that of an automatic analyze, keeps the row")
          .until(
              () ->
                  given
                      .texts(
                          "select pid from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid() and backend_xmin is not null")
                      .isEmpty());
      given.execute("vacuum outbox_event");
      UUID other = given.append("other");
      assertThat(given.texts("select ctid from outbox_event where id = '%s'".formatted(other)))
          .containsExactly(claim.events().get(1).ctid());

      assertMarksNothing(outbox, claim);
    }
    assertThat(given.pending()).isEqualTo(3);
    assertThat(given.archived()).isZero();
  }

  private static void assertMarksNothing(Outbox outbox, Claim claim) throws SQLException {
    assertThatExceptionOfType(Outbox.ClaimedEventsChanged.class)
        .isThrownBy(() -> outbox.markPublished(confirmed(claim), true))
        .withMessage("3 events were to be marked published, but fewer were found");
    outbox.rollback();
  }

  private static List<UUID> reject(Outbox outbox, Event event, String reason, int attempts)
      throws SQLException {
    List<UUID> parked = outbox.reject(List.of(new Rejected(event, reason, false)), attempts);
    outbox.markPublished(List.of(), true);
    return parked;
  }
}
