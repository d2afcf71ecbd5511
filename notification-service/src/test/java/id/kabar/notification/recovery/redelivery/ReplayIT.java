package id.kabar.notification.recovery.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replay of one dead letter: once, unchanged, and up to a limit. */
@Tag("sql")
class ReplayIT extends RunningService {

  @Test
  void replayBeyondTheLimitRequiresForce() {
    UUID event = rejected();
    PROVIDER.answers(422);
    for (int round = 1; round <= 5; round++) {
      int calls = round;
      assertThat(replay(event, null).status()).isEqualTo(200);
      eventuallyWithWakeUps()
          .until(
              () ->
                  deadLetterOf(event).equals("OPEN REJECTED") && PROVIDER.callsFor(event) == calls);
    }
    assertRejected(replay(event, "{}"), "too-many-replays");
    assertThat(replay(event, "{\"force\":true}").status()).isEqualTo(400);

    PROVIDER.accepts();
    assertThat(replay(event, "{\"force\":true,\"reason\":\"it works again\"}").status())
        .isEqualTo(200);
    awaitDeadLetter(event, "RESOLVED REJECTED");
    assertThat(get("/dead-letters/" + idOf(event)).toString())
        .contains("it works again", "\"operator\":\"operator\"");
  }

  @Test
  void replayedPoisonReopensTheSameDeadLetter() {
    UUID order = UUID.randomUUID();
    records().value(order.toString(), "poison", "id.kabar.OrderPaid.v1");
    eventually().until(() -> deadLettersOf(order).size() == 1);
    long id = deadLettersOf(order).getFirst();

    assertThat(post("/dead-letters/" + id + "/replay", null).status()).isEqualTo(200);
    eventually()
        .until(
            () -> get("/dead-letters/" + id).get("letter").toString(),
            deadLetter -> deadLetter.contains("\"OPEN\"") && deadLetter.contains("\"replays\":1"));
    assertThat(deadLettersOf(order)).containsExactly(id);
  }

  @Test
  void anUnknownOutcomePastTheKeyWindowIsReplayedOnlyByForceWithAReason() {
    UUID event = rejected();
    unknownSince("now() - interval '25 h'", event);
    assertRejected(replay(event, null), "outcome-unknown");
    assertThat(PROVIDER.callsFor(event)).isZero();

    assertThat(replay(event, "{\"force\":true,\"reason\":\"asked the customer\"}").status())
        .isEqualTo(200);
    awaitSent(event);
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);
  }

  @Test
  void forceForAnotherReasonKeepsAnUnknownOutcome() {
    UUID event = rejected();
    jdbc.sql("update dead_letter set replays = 5 where event_id = ?").param(event).update();
    unknownSince("now() - interval '1 h'", event);
    assertRejected(replay(event, null), "too-many-replays");
    suspendSending();
    assertThat(replay(event, "{\"force\":true,\"reason\":\"it works again\"}").status())
        .isEqualTo(200);
    unknownSince("unknown_since - interval '1 day'", event); // the outage lasts for so long
    activateSending();

    eventually().until(() -> !deadLetterOf(event).startsWith("REPLAYED"));
    assertThat(deadLetterOf(event)).isEqualTo("OPEN OUTCOME_UNKNOWN");
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  private void unknownSince(String time, UUID event) {
    jdbc.sql("update processed_event set unknown_since = " + time + " where event_id = ?")
        .param(event)
        .update();
  }

  @Test
  void bounceIsNotReplayedWithoutForce() {
    UUID event = rejected();
    jdbc.sql("update dead_letter set cause = 'BOUNCED' where event_id = ?").param(event).update();
    assertRejected(replay(event, "{}"), "address-refused");
    assertThat(deadLetterOf(event)).startsWith("OPEN");
  }

  @Test
  void replaysAfterTheTopicWasRenamed() {
    UUID event = rejected();
    jdbc.sql("update dead_letter set origin_topic = 'payments' where event_id = ?")
        .param(event)
        .update();
    assertThat(replay(event, null).status()).isEqualTo(200);
    awaitDeadLetter(event, "RESOLVED REJECTED");
  }

  @Test
  void unreadableDeadLetterAffectsNoOthers() {
    UUID other = UUID.randomUUID();
    Map<UUID, String> values = new HashMap<>();
    values.put(UUID.randomUUID(), "{}");
    values.put(UUID.randomUUID(), null);
    values.put(UUID.randomUUID(), OrderPaidRecords.json(other, UUID.randomUUID()));
    values.forEach(deadLetters()::letter);
    values.keySet().forEach(event -> awaitDeadLetter(event, "OPEN PROVIDER_UNAVAILABLE"));
    suspendSending(); // so that they are claimed together with the others
    values.keySet().forEach(event -> assertThat(replay(event, null).status()).isEqualTo(200));
    List<UUID> others = pay(5);
    String waiting = "select count(*) = 1 from inbox where event_id = ?";
    Stream.concat(values.keySet().stream(), others.stream())
        .forEach(event -> eventually().until(() -> one(Boolean.class, waiting, event)));
    activateSending();

    others.forEach(this::awaitSent);
    values.keySet().forEach(event -> awaitDeadLetter(event, "OPEN POISON"));
    assertThat(PROVIDER.callsFor(other)).isZero();
  }

  @Test
  void concurrentOperatorsReplayADeadLetterOnce() throws Exception {
    UUID event = rejected();
    List<Integer> statuses = inParallel(10, () -> replay(event, null).status());
    assertThat(statuses).containsOnlyOnce(200).containsOnly(200, 409);
    awaitDeadLetter(event, "RESOLVED REJECTED");
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);
    assertThat(get("/dead-letters/" + idOf(event)).at("/letter/replays").asInt()).isEqualTo(1);
    assertThat(records().of(event)).as("it does not pass Kafka again").hasSize(1);
  }

  @Test
  void whatWasSentMeanwhileIsResolvedNotReplayed() {
    UUID event = rejected();
    jdbc.sql(
            """
            update processed_event
            set state = 'SENT', provider_message_id = 'm', sent_at = now()
            where event_id = ?
            """)
        .param(event)
        .update();
    assertThat(replay(event, null).status()).isEqualTo(409);
    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED REJECTED");
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  private Response replay(UUID event, String body) {
    return post("/dead-letters/" + idOf(event) + "/replay", body);
  }

  private static void assertRejected(Response response, String why) {
    assertThat(response.status()).isEqualTo(409);
    assertThat(response.json().get("type").asString())
        .isEqualTo("https://kabar.id/problems/replay-" + why);
  }

  private List<Long> deadLettersOf(UUID order) {
    return jdbc.sql("select id from dead_letter where order_id = ?")
        .param(order)
        .query(Long.class)
        .list();
  }
}
