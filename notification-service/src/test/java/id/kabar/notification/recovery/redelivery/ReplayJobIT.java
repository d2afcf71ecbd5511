package id.kabar.notification.recovery.redelivery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/** Replay and discard of many dead letters at once. */
@Tag("slow")
class ReplayJobIT extends RunningService {

  @Autowired PlatformTransactionManager transactions;

  @Test
  void dryRunPredictsAReplayByFilter() {
    List<UUID> events = rejected(4);
    UUID tooOften = events.get(3);
    jdbc.sql("update dead_letter set replays = 5 where event_id = ?").param(tooOften).update();
    String filter = since(events);

    JsonNode dry = post("/dead-letters/replay", "{%s,\"dryRun\":true}".formatted(filter)).json();
    assertThat(dry.toString())
        .contains("\"dryRun\":true", "\"matched\":4", "\"replayed\":3", "\"job\":null")
        .contains("\"refusals\":{\"TOO_MANY_REPLAYS\":1}");
    assertThat(dry.at("/refused/0/reason").asString()).isEqualTo("TOO_MANY_REPLAYS");
    assertThat(PROVIDER.calls()).isZero();

    ServiceClient.Response response =
        post("/dead-letters/replay", "{%s,\"reason\":\"mended\"}".formatted(filter));
    assertThat(response.status()).isEqualTo(202);
    long job = response.json().at("/job/id").asLong();
    assertThat(awaitEnd(job).toString())
        .contains("\"state\":\"DONE\"", "\"letters\":4", "\"replayed\":3", "\"refused\":1")
        .contains("\"reason\":\"TOO_MANY_REPLAYS\"");
    events.subList(0, 3).forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    assertThat(deadLetterOf(tooOften)).isEqualTo("OPEN REJECTED");
    assertThat(events.stream().mapToInt(PROVIDER::callsFor).sum()).isEqualTo(3);
    assertThat(job(job).at("/today/RESOLVED").asInt()).isEqualTo(3);
    assertThat(lastAudit())
        .startsWith(
            "operator REPLAY_FILTER 4 mended cause REJECTED, since "
                + sinceOf(events).substring(0, 19));
  }

  @Test
  void forcedReplayInBulkNeedsAReasonAndOverridesUnknownOutcomesAndTheLimit() {
    List<UUID> events = rejected(4);
    jdbc.sql(
            "update processed_event set unknown_since = now(), unknown_provider = 'smtp' where event_id in (:events)")
        .param("events", events.subList(0, 2))
        .update();
    jdbc.sql("update dead_letter set replays = 5 where event_id = ?").param(events.get(2)).update();
    String forced = since(events) + ",\"force\":true";

    assertThat(post("/dead-letters/replay", "{%s}".formatted(forced)).expect(400).text())
        .contains("reason");
    assertThat(post("/dead-letters/discard", "{%s,\"dryRun\":true}".formatted(forced)).status())
        .isEqualTo(400);
    assertThat(post("/dead-letters/replay", "{%s,\"dryRun\":true}".formatted(forced)).text())
        .contains("\"replayed\":4", "\"forced\":{\"TOO_MANY_REPLAYS\":1,\"OUTCOME_UNKNOWN\":2}");
    assertThat(post("/dead-letters/replay", "{%s,\"dryRun\":true}".formatted(since(events))).text())
        .as("the dry run changed nothing")
        .contains("\"replayed\":1", "\"forced\":{}");

    replay(forced + ",\"reason\":\"moved\"");

    events.forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    assertThat(events).allMatch(event -> PROVIDER.callsFor(event) == 1);
    assertThat(lastAudit()).startsWith("operator REPLAY_FILTER 4 moved").contains(", forced");
  }

  @Test
  void deadLetterListsEveryAttemptAndReplay() {
    UUID event = rejected();
    long id = idOf(event);
    PROVIDER.answers(422);
    long job = replay("\"ids\":[%d],\"reason\":\"try once more\"".formatted(id));
    eventually().until(() -> PROVIDER.callsFor(event) == 1);
    awaitDeadLetter(event, "OPEN REJECTED");

    JsonNode deadLetter = get("/dead-letters/" + id);
    assertThat(deadLetter.get("attempts"))
        .hasSize(2)
        .allSatisfy(
            attempt ->
                assertThat(attempt.toString())
                    .contains("REJECTED", "\"providerStatus\":422", "\"outcomeUnknown\":false"));
    assertThat(deadLetter.at("/history/0").toString())
        .contains("REPLAY_FILTER", "try once more", "\"job\":" + job);
    assertThat(deadLetter.at("/letter/replays").asInt()).isEqualTo(1);
    assertThat(deadLetter.get("obstacle").isNull()).isTrue();
  }

  @Test
  void aReplayKeepsItsPace() {
    List<UUID> events = rejected(12);
    replay(since(events) + ",\"perSecond\":4");
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    List<OffsetDateTime> times =
        jdbc.sql("select replayed_at from dead_letter where event_id in (:events) order by 1")
            .param("events", events)
            .query(OffsetDateTime.class)
            .list();
    // eleven pauses of 250 ms, of which a slow moment may make up for a second
    assertThat(Duration.between(times.getFirst(), times.getLast()))
        .isBetween(Duration.ofMillis(1_700), Duration.ofSeconds(20));
  }

  @Test
  void aCancelledReplayLeavesTheRestWhereItIs() {
    List<UUID> events = rejected(5);
    long job = replay(since(events) + ",\"perSecond\":1");
    eventually().until(() -> job(job).get("replayed").intValue() > 0);
    String cancel = "/dead-letters/jobs/%d/cancel".formatted(job);
    assertThat(post(cancel, "{\"reason\":\"wrong ones\"}").text()).contains("CANCELLED");
    assertThat(lastAudit()).startsWith("operator CANCEL ").contains(" wrong ones ");
    int replayed = job(job).get("replayed").intValue();
    assertThat(job(job).get("waiting").intValue()).isEqualTo(5 - replayed);
    eventually().until(() -> job(job).get("today").path("RESOLVED").asInt() == replayed);
    assertThat(events)
        .filteredOn(event -> deadLetterOf(event).equals("OPEN REJECTED"))
        .hasSize(5 - replayed);
    assertThat(job(job).at("/outcomes/LEFT_OPEN").asInt(0)).isEqualTo(5 - replayed);
    assertThat(post(cancel, null).status()).isEqualTo(409);
  }

  @Test
  void concurrentReplaysSendEachEmailOnce() throws Exception {
    List<UUID> events = rejected(10);
    List<Integer> statuses =
        inParallel(4, () -> post("/dead-letters/replay", "{%s}".formatted(since(events))).status());
    assertThat(statuses).contains(202).containsAnyOf(202, 200);
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    assertThat(events).allSatisfy(event -> assertThat(PROVIDER.callsFor(event)).isEqualTo(1));
    assertThat(
            jdbc.sql("select distinct replays from dead_letter where event_id in (:events)")
                .param("events", events)
                .query(Integer.class)
                .list())
        .containsExactly(1);
  }

  @Test
  void lockedDeadLetterIsReplayedWithTheOthers() throws Exception {
    List<UUID> events = rejected(2);
    long replay = whileWritingTo(events.getFirst(), () -> replay(since(events)));
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    assertThat(awaitEnd(replay).get("replayed").intValue()).isEqualTo(2);
  }

  @Test
  void lockedDeadLetterIsDiscardedWithTheOthers() throws Exception {
    List<UUID> events = rejected(2);
    String order = "{%s,\"reason\":\"shop closed\"}".formatted(since(events));
    assertThat(whileWritingTo(events.getFirst(), () -> post("/dead-letters/discard", order).text()))
        .contains("\"discarded\":2");
  }

  @Test
  void deadLetterThatAnotherOperatorDiscardsFirstIsSkipped() throws Exception {
    List<UUID> events = rejected(2);
    String discard =
        "update dead_letter set state = 'DISCARDED', settled_at = now() where event_id = ? returning id";

    long replay = whileHolding(discard, events.getFirst(), () -> replay(since(events)));

    awaitDeadLetter(events.getLast(), "RESOLVED REJECTED");
    assertThat(job(replay).get("refused").intValue()).isOne();
    assertThat(job(replay).path("outcomes")).hasToString("{\"SENT\":1,\"SKIPPED\":1}");
  }

  /** Lets an operator act while a copy of the event's dead letter is being recorded. */
  private <T> T whileWritingTo(UUID event, Callable<T> act) throws Exception {
    return whileHolding("select id from dead_letter where event_id = ? for update", event, act);
  }

  private <T> T whileHolding(String lock, UUID event, Callable<T> act) throws Exception {
    try (ExecutorService operators = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<T> response =
          new TransactionTemplate(transactions)
              .execute(
                  _ -> {
                    jdbc.sql(lock).param(event).query(Long.class).single();
                    Future<T> begun = operators.submit(act);
                    eventually().until(() -> begun.isDone() || deadLetterIsAwaited());
                    return begun;
                  });
      return requireNonNull(response).get();
    }
  }

  private boolean deadLetterIsAwaited() {
    return one(
        Boolean.class,
        """
        select exists (
            select from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock' and query like '%dead_letter%')
        """);
  }

  @Test
  void aReplayWaitsUntilTheProviderIsCalledAgain() {
    List<UUID> events = rejected(2);
    suspendSending();
    long job = replay(since(events));
    assertThat(job(job).get("waitsFor").asString("")).contains("provider");
    assertThat(job(job).get("waiting").intValue()).isEqualTo(2);
    activateSending();
    events.forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
    assertThat(awaitEnd(job).get("replayed").intValue()).isEqualTo(2);
  }

  @Test
  void discardsByFilterWithAReason() {
    List<UUID> events = rejected(3);
    String filter = since(events);
    assertThat(post("/dead-letters/discard", "{%s}".formatted(filter)).status()).isEqualTo(400);
    assertThat(post("/dead-letters/discard", "{%s,\"dryRun\":true}".formatted(filter)).text())
        .contains("\"discarded\":3");
    assertThat(deadLetterOf(events.getFirst())).isEqualTo("OPEN REJECTED");

    assertThat(
            post("/dead-letters/discard", "{%s,\"reason\":\"shop closed\"}".formatted(filter))
                .text())
        .contains("\"discarded\":3");
    assertThat(events)
        .allSatisfy(event -> assertThat(deadLetterOf(event)).isEqualTo("DISCARDED REJECTED"));
    assertThat(lastAudit()).startsWith("operator DISCARD_FILTER 3 shop closed cause REJECTED");
    assertThat(get("/dead-letters/" + idOf(events.getFirst())).toString()).contains("shop closed");
  }

  private String since(List<UUID> events) {
    return "\"cause\":\"REJECTED\",\"since\":\"%s\"".formatted(sinceOf(events));
  }

  private String sinceOf(List<UUID> events) {
    return jdbc.sql("select min(last_failed_at) from dead_letter where event_id in (:events)")
        .param("events", events)
        .query(OffsetDateTime.class)
        .single()
        .toInstant()
        .toString();
  }

  private long replay(String request) {
    return post("/dead-letters/replay", "{%s}".formatted(request)).json().at("/job/id").asLong();
  }

  private JsonNode job(long id) {
    return get("/dead-letters/jobs/" + id);
  }

  private JsonNode awaitEnd(long job) {
    return eventually().until(() -> job(job), it -> !it.get("state").asString().equals("RUNNING"));
  }

  private String lastAudit() {
    return one(
        String.class,
        """
        select concat_ws(' ', operator, action, count, reason, filter)
        from dead_letter_audit
        where letter_id is null
        order by id desc limit 1
        """);
  }
}
