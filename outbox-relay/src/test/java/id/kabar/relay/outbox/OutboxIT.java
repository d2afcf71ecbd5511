package id.kabar.relay.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.relay.outbox.Claim.Event;
import id.kabar.relay.outbox.Outbox.Confirmed;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the outbox's statements guarantee, on the schema as order-service makes it. */
@Tag("slow")
@Tag("sql")
class OutboxIT {

  private static final long ALL_BYTES = 1 << 20;

  private final GivenOutbox given = GivenOutbox.fresh();

  @Test
  void secondRelayPassesOverBucketsTheFirstOneHolds() throws SQLException {
    given.appendMany(200, 1);
    try (Outbox first = given.session();
        Outbox second = given.session();
        Outbox third = given.session()) {
      Claim mine = claim(first, 8, 500);
      Claim theirs = claim(second, 64, 500);

      assertThat(buckets(mine)).hasSize(8);
      assertThat(buckets(theirs)).isNotEmpty().doesNotContainAnyElementsOf(buckets(mine));
      assertThat(claim(third, 64, 500).events()).as("nothing is left, and nobody waits").isEmpty();
    }
  }

  @Test
  void endedSessionFreesItsBucketsAndMarksNothing() throws SQLException {
    given.append("a");
    try (Outbox first = given.session();
        Outbox second = given.session()) {
      Claim lost = claim(first, 8, 500);
      given
          .relay()
          .execute(
              """
              select pg_terminate_backend(pid, 5000) from (
                select pid from pg_stat_activity
                where datname = current_database() and application_name like 'outbox-relay-worker@%'
                order by backend_start limit 1) oldest
              """);

      assertThat(claim(second, 8, 500).events()).hasSameSizeAs(lost.events());
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> first.markPublished(confirmed(lost), true));
      assertThat(given.pending()).isEqualTo(1);
    }
  }

  @Test
  void bucketWhoseHeadWaitsLongestIsTakenFirst() throws SQLException {
    List<UUID> ids =
        IntStream.of(40, 7, 22, 3).mapToObj(given::keyInBucket).map(given::append).toList();
    try (Outbox outbox = given.session()) {
      assertThat(ids(claim(outbox, 2, 500))).containsExactlyElementsOf(ids.subList(0, 2));
    }
  }

  @Test
  void hotBucketStarvesNoOther() throws SQLException {
    given.appendTo(given.keyInBucket(1), 100);
    List<UUID> others =
        IntStream.range(2, 9).mapToObj(given::keyInBucket).map(given::append).toList();
    try (Outbox outbox = given.session()) {
      Claim claim = claim(outbox, 8, 40);

      assertThat(ids(claim)).containsAll(others).hasSize(5 + 7);
      assertThat(claim.full()).isTrue();
    }
  }

  @Test
  void singleHotBucketGetsTheWholeBatch() throws SQLException {
    given.appendMany(1, 100);
    try (Outbox outbox = given.session()) {
      assertThat(claim(outbox, 8, 40).events()).hasSize(40);
    }
  }

  @ParameterizedTest
  @MethodSource("payloadsOf40Kilobytes")
  void largePayloadsAreBoundedByBytesAndArriveWhole(String text) throws SQLException {
    for (int i = 0; i < 5; i++) {
      given.append("OrderPaid", "a", text);
    }
    try (Outbox outbox = given.session()) {
      Claim claim = outbox.claim(8, 500, 100_000);

      assertThat(claim.events()).hasSize(2);
      assertThat(claim.events().getFirst().payload()).asString(UTF_8).isEqualTo(text);
      assertThat(claim.full()).isTrue();
    }
  }

  static Stream<Named<String>> payloadsOf40Kilobytes() {
    byte[] noise = new byte[30_000];
    new Random(1).nextBytes(noise);
    return Stream.of(
        Named.of("stored compressed", "\"" + "é".repeat(20_000) + "\""),
        Named.of("stored as it is", "\"" + Base64.getEncoder().encodeToString(noise) + "\""));
  }

  @Test
  void findsADueEventBehindManyBlockedOnesWhileAnotherTransactionRuns() throws SQLException {
    String held = given.keyInBucket(5);
    given.appendTo(held, 100_001);
    given.execute("update outbox_event set attempts = 5, parked_at = now() where position = 1");
    UUID free = given.append(given.neighbourInBucket(5));
    try (Connection other = given.owner().connect();
        Outbox outbox = given.session()) {
      other.setAutoCommit(false);
      other.createStatement().execute("select pg_current_xact_id()");
      Claim first = claim(outbox, 8, 500);
      outbox.rollback();

      assertThat(first.events()).isEmpty();
      assertThat(ids(claim(outbox, 8, 500))).containsExactly(free);
    }
  }

  @Test
  void bucketInWhichNothingIsDueIsNotChosenForEver() throws SQLException {
    UUID held = given.append(given.keyInBucket(5));
    given.execute("update outbox_event set attempts = 1, due_at = now() + interval '1 hour'");
    given.append(given.keyInBucket(5));
    UUID later = given.append(given.keyInBucket(6));
    try (Outbox outbox = given.session()) {
      assertThat(ids(claim(outbox, 1, 500))).containsExactly(later).doesNotContain(held);
    }
  }

  /** Locking and reading in one statement would have one snapshot, older than the lock. */
  @Test
  void noClaimReadsWhatAnotherHasJustMarkedPublished() throws Exception {
    given.appendTo(given.keyInBucket(1), 500);
    given.appendTo(given.keyInBucket(2), 500);
    List<Callable<Integer>> relays = Collections.nCopies(4, this::markOneByOne);
    int marked = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (Future<Integer> relay : threads.invokeAll(relays)) {
        marked += relay.get();
      }
    }
    assertThat(marked).isEqualTo(1000);
    assertThat(given.archived()).isEqualTo(1000);
  }

  /** Fails when anything read is not there any more. */
  private int markOneByOne() throws SQLException {
    int marked = 0;
    try (Outbox outbox = given.session()) {
      while (given.pending() > 0) {
        for (int batch = 0; batch < 100; batch++) {
          Claim claim = claim(outbox, 1, 1);
          outbox.markPublished(confirmed(claim), false);
          marked += claim.events().size();
        }
      }
    }
    return marked;
  }

  static Claim claim(Outbox outbox, int buckets, int size) throws SQLException {
    return outbox.claim(buckets, size, ALL_BYTES);
  }

  static List<Confirmed> confirmed(Claim claim) {
    return claim.events().stream().map(event -> new Confirmed(event, 0, 0)).toList();
  }

  static List<UUID> ids(Claim claim) {
    return claim.events().stream().map(Event::id).toList();
  }

  private static Set<Integer> buckets(Claim claim) {
    Set<Integer> buckets = new HashSet<>();
    claim.events().forEach(event -> buckets.add(event.bucket()));
    return buckets;
  }
}
