package id.kabar.notification.recovery.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The items of a replay job, their audit rows, and a job that version 0.2.0 stored. */
@Tag("slow")
@Tag("sql")
class ReplayItemsIT {

  private static final ReplayRequest REQUEST = new ReplayRequest("dewi", "fixed", "all", 1);

  /** One dead letter per hour, so that only the first is due. */
  private static final String HOURLY = "PT1H";

  /** Version 0.2.0 stored the items of a job as audit rows, dated at their due times. */
  private static final String REPLAY_IN_OLD_FORMAT =
      """
      with paced as (
          select *, now() + (row_number() over (order by id) - 1) * cast(:interval as interval) as due
          from dead_letter
      ), queued as (
          insert into inbox (event_id, order_id, since, due_at, reported, job_id, payload, headers)
          select event_id, order_id, due, due, true, :job, payload, headers from paced
      ), audited as (
          insert into dead_letter_audit (at, operator, action, letter_id, filter, count, reason, job_id)
          select due, 'dewi', 'REPLAY_FILTER', id, 'all', 1, 'fixed', :job from paced
      )
      update dead_letter set state = 'REPLAYED', replays = 1
      """;

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private static final DeadLetterQueries queries = store.create(DeadLetterQueries.class);
  private static final ReplayAudit audit = store.create(ReplayAudit.class);
  private static final GivenReplays replays = new GivenReplays(store);

  private List<Long> ids = List.of();

  @BeforeEach
  void threeDeadLetters() {
    store.empty();
    store.run("delete from replay_job; delete from dead_letter_audit");
    ids = deadLetters(store);
  }

  @Test
  void auditsAnItemOnceWhenItCanNoLongerBeCancelled() {
    long job = start();
    audit.auditReachedItems();
    assertThat(audited(store)).isEmpty();
    List<DeadLetter.Action> shown = queries.actions(ids.getFirst());
    assertThat(shown).extracting(DeadLetter.Action::job).containsExactly(job);
    assertThat(queries.actions(ids.getLast())).as("not due yet").isEmpty();

    failFirst(store);
    audit.auditReachedItems();
    audit.auditReachedItems();
    store.run("delete from replay_job");

    assertThat(audited(store)).containsExactly(ids.getFirst() + " dewi REPLAY_FILTER all fixed");
    assertThat(queries.actions(ids.getFirst())).isEqualTo(shown);
  }

  @Test
  void prunesAJobOnlyAfterItsItemsAreAudited() {
    long job = start();
    failFirst(store);
    store.run("update replay_job set ended_at = now() - interval '10 years'");

    store.pruning.pruneDeadLetters();
    assertThat(replays.jobs.find(job)).isPresent();

    audit.auditReachedItems();
    store.pruning.pruneDeadLetters();
    assertThat(replays.jobs.find(job)).isEmpty();
  }

  @Test
  void cancellingADueItemLeavesNoTraceInItsHistory() {
    long job = start();
    audit.auditReachedItems();

    replays.cancel(job);
    audit.auditReachedItems();

    assertThat(queries.actions(ids.getFirst())).isEmpty();
    assertThat(progress(replays, job)).isEqualTo("CANCELLED replayed 0 waiting 3 {}");
  }

  @Test
  void cancellingKeepsOnlyTheItemThatWasClaimed() {
    long job = start();
    failFirst(store);
    assertThat(progress(replays, job)).isEqualTo("RUNNING replayed 1 waiting 2 {\"OPEN\":1}");

    replays.cancel(job);
    store.run("update replay_item set due_at = least(due_at, now())");
    audit.auditReachedItems();

    assertThat(progress(replays, job)).isEqualTo("CANCELLED replayed 1 waiting 2 {\"OPEN\":1}");
    assertThat(audited(store)).containsExactly(ids.getFirst() + " dewi REPLAY_FILTER all fixed");
  }

  @Test
  void laterReplayCountsOnlyIfItWasNotCancelled() {
    long job = start();
    store.run("update replay_item set due_at = least(due_at, now())");
    store.run("update dead_letter set replayed_at = least(replayed_at, now())");
    ids.forEach(_ -> failFirst(store));
    replays.cancel(queueAll());
    store.run("update dead_letter set state = 'DISCARDED' where id = ?", ids.getFirst());
    assertThat(summary(job)).isEqualTo("done: 2 failed again, 1 discarded");

    replays.queue.replay(List.of(ids.getLast()), REQUEST, ReplayKind.REPLAY, null, false);
    failFirst(store);
    replays.cancel(queueAll());
    assertThat(summary(job)).isEqualTo("done: 1 failed again, 1 replayed again later, 1 discarded");
  }

  @Test
  void jobEndsWithItsLastAttemptAfterAPause() {
    long job = start();
    store.run(
        "update replay_job set created_at = now() - interval '1 h', ended_at = now() - interval '1 h'");
    store.run("update replay_item set due_at = now() - interval '1 h'");
    Instant resumed = queries.now();
    ids.forEach(_ -> failFirst(store));
    assertThat(endOf(job)).isBetween(resumed, queries.now());

    audit.auditReachedItems();
    Instant audited = queries.now();

    assertThat(endOf(job)).isBetween(resumed, audited);
  }

  @Test
  void jobThatQueuesNothingEndsAtOnce() {
    long job = replays.jobs.create(ReplayKind.REPLAY, REQUEST, 600, 600, List.of());

    assertThat(endOf(job)).isEqualTo(replays.jobs.find(job).orElseThrow().createdAt());
  }

  private static String summary(long job) {
    return replays.jobs.find(job).orElseThrow().summary();
  }

  private static @Nullable Instant endOf(long job) {
    return replays.jobs.find(job).orElseThrow().endedAt();
  }

  @Test
  void migratesARunningJob() {
    Database database = TestPostgres.shared().freshDatabase("replays", "notification_service");
    migrate(database, "171");
    try (var old = new GivenStore(database)) {
      var oldReplays = new GivenReplays(old);
      long job = oldReplays.jobs.create(ReplayKind.REPLAY, REQUEST, 3, 0, List.of());
      deadLetters(old);
      old.jdbc.sql(REPLAY_IN_OLD_FORMAT).param("job", job).param("interval", HOURLY).update();
      failFirst(old);
      List<String> allThree = audited(old);

      migrate(database, "latest");

      assertThat(progress(oldReplays, job)).isEqualTo("RUNNING replayed 1 waiting 2 {\"OPEN\":1}");
      assertThat(audited(old)).containsExactly(allThree.getFirst());

      old.run("update replay_item set due_at = least(due_at, now())");
      old.claim().forEach(old::markSent);
      old.create(ReplayAudit.class).auditReachedItems();

      assertThat(oldReplays.jobs.find(job).orElseThrow().today().path("RESOLVED").asInt())
          .isEqualTo(2);
      assertThat(audited(old)).hasSize(3).isEqualTo(allThree);
    }
  }

  private long queueAll() {
    long job = replays.jobs.create(ReplayKind.REPLAY, REQUEST, 3, 0, List.of());
    replays.queue.replay(ids, REQUEST, ReplayKind.REPLAY, job, false);
    return job;
  }

  private long start() {
    long job = queueAll();
    for (String table : List.of("inbox", "replay_item")) {
      store.run(
          "update "
              + table
              + " set due_at = now() + cast(? as interval) where due_at > (select min(due_at) from replay_item)",
          HOURLY);
    }
    return job;
  }

  /** Without today's enqueue statement, which needs the latest schema. */
  private static List<Long> deadLetters(GivenStore store) {
    for (int email = 0; email < 3; email++) {
      Envelope event = GivenStore.receipt().envelope();
      store.run(
          "insert into inbox (event_id, order_id, since, due_at, payload, headers) values (?, ?, now(), now(), ?, '[]')",
          event.eventId(),
          event.orderId(),
          event.data());
      failFirst(store);
    }
    return store.jdbc.sql("select id from dead_letter order by id").query(Long.class).list();
  }

  /** Without today's statements for claims and results, which need the latest schema. */
  private static void failFirst(GivenStore store) {
    String claim =
        "select event from claim_emails(array(select event_id from inbox order by due_at limit 1), 'claim', '1 hour', null)";
    UUID event = store.jdbc.sql(claim).query(UUID.class).single();
    String fail = "select withdraw_email(?, 'REJECTED', 'failed', reopen => true)";
    assertThat(store.jdbc.sql(fail).param(event).query(Boolean.class).single()).isTrue();
  }

  private static String progress(GivenReplays replays, long id) {
    ReplayJob job = replays.jobs.find(id).orElseThrow();
    return job.state()
        + " replayed "
        + job.replayed()
        + " waiting "
        + job.waiting()
        + " "
        + job.today();
  }

  private static List<String> audited(GivenStore store) {
    return store.texts(
        "select concat_ws(' ', letter_id, operator, action, filter, reason) from dead_letter_audit where letter_id is not null order by letter_id");
  }

  private static void migrate(Database database, String version) {
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .target(version)
        .load()
        .migrate();
  }
}
