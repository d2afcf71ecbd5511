package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.outbox.Watermarks;
import id.kabar.relay.publish.OutboxRelay.Pace;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A transaction that drew its position early and commits late. No sweep hides a mistake here. */
class LateCommitIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();
  private final GivenRelay given = GivenRelay.withLongTimeouts(outbox, topic);
  private final Watermarks watermarks = new Watermarks(Duration.ofDays(1));
  private final String key = outbox.keyInBucket(7);
  private final String neighbour = outbox.neighbourInBucket(7);
  private Connection late;
  private Outbox session;
  private OutboxRelay relay;

  @BeforeEach
  void begin() throws SQLException {
    late = outbox.owner().connect();
    late.setAutoCommit(false);
    session = outbox.session(watermarks);
    relay = given.outboxRelay(given.publisher());
  }

  @AfterEach
  void end() throws SQLException {
    late.close();
    relay.close();
    session.close();
    given.close();
  }

  @Test
  void lateCommitterIsPublishedThoughAYoungerPositionWasPublishedBefore() throws SQLException {
    UUID early = GivenOutbox.append(late, "OrderPaid", key, "{}");
    UUID quick = outbox.append(neighbour);
    relayAll();
    UUID more = outbox.append(neighbour);
    relayAll();
    assertThat(watermarks.peek().positions()[7]).as("the late one's position").isZero();

    late.commit();
    relayAll();

    assertThat(topic.ids()).containsExactlyInAnyOrder(early, quick, more);
  }

  @Test
  void eventThatCommitsDuringABatchIsNotSkipped() throws SQLException {
    outbox.append(neighbour);
    relayAll();
    UUID early = GivenOutbox.append(late, "OrderPaid", key, "{}");
    outbox.append(neighbour);
    try (OutboxRelay slow = given.outboxRelay(given.publisherThatFirst(this::commitLate))) {
      slow.relayOnce(session);
    }
    assertThat(topic.ids()).hasSize(2).doesNotContain(early);

    relayAll();

    assertThat(topic.ids()).hasSize(3).contains(early);
  }

  private void commitLate() {
    try {
      late.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void watermarkFollowsWhatOthersPublishAndARollBackHoldsNothingUp() throws SQLException {
    GivenOutbox.append(late, "OrderPaid", key, "{}");
    outbox.append(neighbour);
    try (Outbox other = outbox.session();
        OutboxRelay others =
            given.outboxRelay(
                given.publisherThatFirst(
                    () -> assertThat(batch()).as("in other hands").isEqualTo(Pace.IDLE)))) {
      others.relayOnce(other);
    }
    late.rollback();

    awaitThatTheWatermarkPassesAll();
    assertThat(topic.ids()).hasSize(1);
  }

  /** The watermark passes a rejected event and what waits behind it, until that one goes on. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parked_at = parked_at                               | update outbox_event set event_type = 'OrderPaid', attempts = 0, parked_at = null, due_at = null where attempts > 0
          parked_at = null, due_at = now() + interval '1 day' | update outbox_event set event_type = 'OrderPaid', due_at = now() where attempts > 0
          parked_at = parked_at                               | delete from outbox_event where attempts > 0
          """)
  void eventsOfAnAggregateKeepTheirOrderThoughTheWatermarkPassedTheFirst(
      String waiting, String goesOn) {
    UUID rejected = outbox.append("OrderShipped", key, "{}"); // no route
    UUID held = outbox.append(key);
    relayAll();
    outbox.execute("update outbox_event set " + waiting + " where attempts > 0");
    outbox.append(neighbour);
    awaitThatTheWatermarkPassesAll();

    UUID later = outbox.append(key);
    outbox.execute(goesOn);
    relayAll();

    assertThat(GivenTopic.firstArrivals(topic.messages()).get(key))
        .isEqualTo(
            goesOn.startsWith("delete") ? List.of(held, later) : List.of(rejected, held, later));
  }

  private Pace batch() {
    try {
      return relay.relayOnce(session);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void relayAll() {
    while (batch() != Pace.IDLE) {
      assertThat(outbox.archived()).isLessThan(100);
    }
    batch(); // learns what is safe of what it has published
    batch();
  }

  /** Should anybody else write on this server just now, that takes a few batches more. */
  private void awaitThatTheWatermarkPassesAll() {
    long last = outbox.number("select last_value from outbox_event_position_seq");
    await()
        .untilAsserted(
            () -> {
              relayAll();
              assertThat(watermarks.peek().positions()[7]).isEqualTo(last);
            });
  }
}
