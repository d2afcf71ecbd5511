package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.testservers.StoryLines;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;

/** What happens to an event between its topic and the provider. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sql")
class DeliveryIT extends RunningService {

  @Autowired MeterRegistry meters;
  @Autowired KafkaListenerEndpointRegistry listeners;

  @Test
  void aPaidOrderIsOneEmailHoweverOftenItsEventComes() {
    double duplicates = meters.counter("notification.duplicates").count();
    UUID event = UUID.randomUUID();
    UUID order = UUID.randomUUID();
    MessageListenerContainer listener = listeners.getListenerContainer("order-paid");
    listener.stop(); // so that one poll finds all of them
    for (int i = 0; i < 10; i++) {
      records().paid(event, order);
    }
    listener.start();
    eventually().until(() -> meters.counter("notification.duplicates").count() >= duplicates + 9);
    awaitSent(event);
    assertThat(PROVIDER.callsOf(event))
        .singleElement()
        .satisfies(
            call ->
                assertThat(call.getBodyAsString())
                    .contains(OrderPaidRecords.ADDRESS, "Rp 150.000"));
  }

  @Test
  void anUnavailableProviderIsCalledFiveTimesThreeTimesThenTheEventIsDeadLettered() {
    PROVIDER.answers(503);
    UUID event = records().paid();
    awaitDeadLetter(event, "OPEN PROVIDER_UNAVAILABLE");
    assertThat(PROVIDER.callsFor(event)).isEqualTo(15);
    eventually().until(() -> deadLetters().of(event).size() == 1);
  }

  @Test
  @Tag("slow")
  void differentFailuresDoNotResetEachOthersCount() {
    UUID event = UUID.randomUUID();
    PROVIDER.answersAlternately(500, 409); // unavailable and in flight: two kinds
    records().paid(event, UUID.randomUUID());
    awaitLastAttempt(event);
    assertThat(attemptsOf(event)).isEqualTo(5);
    assertThat(PROVIDER.callsFor(event)).isLessThanOrEqualTo(15);
  }

  @Test
  void permanentFailureEndsTheRedeliveriesAtOnce() {
    UUID event = UUID.randomUUID();
    PROVIDER.answers(422);
    PROVIDER.answersOnceFor(event, 409);
    records().paid(event, UUID.randomUUID());
    awaitDeadLetter(event, "OPEN REJECTED");
    assertThat(PROVIDER.callsFor(event)).isEqualTo(2);
    assertThat(attemptsOf(event)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 500, 503})
  @Tag("slow")
  void deferredEmailIsNotMarkedSentAndLeavesNoDeadLetterIfTheProviderRecovers(int status) {
    PROVIDER.answers(status);
    UUID event = records().paid();
    eventually().until(() -> PROVIDER.callsFor(event) >= 4);
    assertThat(stateOf(event)).isNotEqualTo("SENT");
    PROVIDER.accepts();
    awaitSent(event);
    assertThat(deadLetterOf(event)).isEqualTo("NONE");
  }

  @Test
  void aDeadOwnersClaimIsTakenOverWhenItHasExpired() {
    UUID event = UUID.randomUUID();
    OffsetDateTime expiry =
        one(
            OffsetDateTime.class,
            """
            insert into processed_event
                (event_id, order_id, state, owner, claim_expires_at, attempts, unknown_since)
            values (?, gen_random_uuid(), 'SENDING', 'dead-host:1/token', now() + interval '2 s', 1, now())
            returning claim_expires_at
            """,
            event);
    records().paid(event, UUID.randomUUID());

    awaitSent(event);
    assertThat(
            one(
                OffsetDateTime.class,
                "select sent_at from processed_event where event_id = ?",
                event))
        .isAfterOrEqualTo(expiry);
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);
    assertThat(deadLetterOf(event)).isEqualTo("NONE");
  }

  @Test
  void anAttemptOfUnknownOutcomeIsRepeatedWithinTheKeyWindowAndNeverAfterIt() {
    UUID within = UUID.randomUUID();
    UUID after = UUID.randomUUID();
    givenAnAttemptOfUnknownOutcome(within, "23 h");
    givenAnAttemptOfUnknownOutcome(after, "24 h");
    records().paid(within, UUID.randomUUID());
    records().paid(after, UUID.randomUUID());

    awaitSent(within);
    awaitDeadLetter(after, "OPEN OUTCOME_UNKNOWN");
    assertThat(PROVIDER.callsFor(after)).isZero();
  }

  @Test
  void rejectionLeavesNoUnknownOutcome() {
    PROVIDER.answers(422);
    UUID rejection = records().paid();
    awaitDeadLetter(rejection, "OPEN REJECTED");
    PROVIDER.answers(500);
    UUID unknown = records().paid();
    awaitLastAttempt(unknown);

    assertThat(outcomeUnknown(rejection)).isFalse();
    assertThat(outcomeUnknown(unknown)).isTrue();
  }

  @Test
  void aSlowProviderTakesNeitherTransactionsNorConnections() {
    double missed = connectionsMissed(); // by others: this service may have lived through an outage
    int connections = (int) meters.get("hikaricp.connections.max").gauge().value();
    // After a suspension, each accepted email allows one more concurrent call.
    pay(3 * connections).forEach(this::awaitSent);

    PROVIDER.holdResponses();
    List<UUID> events = pay(3 * connections);
    eventually().until(() -> events.stream().allMatch(event -> PROVIDER.callsFor(event) > 0));
    // Periodic tasks use both for a moment; a held call would never return them.
    eventually().until(this::idleTransactions, count -> count == 0);
    eventually()
        .until(meters.get("hikaricp.connections.active").gauge()::value, count -> count == 0);
    assertThat(underWay(events)).isEqualTo(events.size());

    PROVIDER.releaseResponses();
    events.forEach(this::awaitSent);
    assertThat(events).allMatch(event -> PROVIDER.callsFor(event) == 1);
    assertThat(connectionsMissed()).isEqualTo(missed);
  }

  @Test
  @Tag("slow")
  void logsEachAttemptAndWhatFollowsItWithoutTheReply() {
    UUID order = UUID.randomUUID();
    UUID rejected = UUID.randomUUID();
    UUID sent = UUID.randomUUID();
    try (var story = new StoryLines()) {
      PROVIDER.answers(422);
      PROVIDER.answersOnceFor(rejected, 409);
      records().paid(rejected, order);
      awaitDeadLetter(rejected, "OPEN REJECTED");
      PROVIDER.accepts();
      PROVIDER.answersOnceFor(sent, 503);
      records().paid(sent, order);
      awaitSent(sent);
      eventually().until(() -> story.of(order, rejected), lines -> lines.size() == 4);

      assertThat(story.of(order, rejected))
          .map(line -> line.replaceAll("\\S+, partition .*|\\d+ ms|(?<=letter )\\d+", "#"))
          .containsExactlyInAnyOrder(
              "Queued the email from #",
              "Attempt has an unknown outcome (PROVIDER_UNAVAILABLE, status 409); next attempt in #",
              "Attempt failed (REJECTED, status 422); the email becomes a dead letter",
              "Published dead letter # (REJECTED) to #");
      assertThat(story.of(order, sent))
          .containsSubsequence(
              "Call failed (PROVIDER_UNAVAILABLE, status 503); calling again",
              "Accepted by the provider (http)");
    }
  }

  @Test
  void noAddressIsEverInTheOutput(CapturedOutput output) {
    PROVIDER.answers(422);
    UUID rejected = records().paid();
    awaitDeadLetter(rejected, "OPEN REJECTED");
    PROVIDER.answers(503);
    UUID unavailable = records().paid();
    awaitLastAttempt(unavailable);
    records().value(0, "key", "not json " + OrderPaidRecords.ADDRESS, "id.kabar.OrderPaid.v1");
    PROVIDER.accepts();
    awaitSent(records().paid());

    assertThat(output.getAll()).contains("Dead-lettered").doesNotContain(OrderPaidRecords.ADDRESS);
  }

  @Test
  @Tag("slow")
  void eventsOfOneOrderAreSentOneAfterTheOther() {
    PROVIDER.acceptsAfter(Duration.ofMillis(100));
    UUID order = UUID.randomUUID();
    List<UUID> events = Stream.generate(UUID::randomUUID).limit(10).toList();
    List<UUID> others = new ArrayList<>();
    for (UUID event : events) {
      records().paid(event, order);
      others.add(records().paid());
    }
    events.forEach(this::awaitSent);
    others.forEach(this::awaitSent);
    List<LoggedRequest> calls =
        events.stream().map(event -> PROVIDER.callsOf(event).getFirst()).toList();
    for (int i = 1; i < calls.size(); i++) {
      assertThat(
              Duration.between(
                  calls.get(i - 1).getLoggedDate().toInstant(),
                  calls.get(i).getLoggedDate().toInstant()))
          .isGreaterThanOrEqualTo(Duration.ofMillis(100));
    }
  }

  @Test
  @Tag("slow")
  void failingRecordDelaysOnlyItsOwnOrder() {
    UUID bad = UUID.randomUUID();
    UUID order = UUID.randomUUID();
    UUID behind = UUID.randomUUID();
    PROVIDER.answersFor(bad, 409);
    records().paid(bad, order);
    records().paid(behind, order);
    List<UUID> others = pay(200);
    others.forEach(this::awaitSent);
    awaitDeadLetter(bad, "OPEN PROVIDER_UNAVAILABLE");
    awaitSent(behind);
  }

  private void awaitLastAttempt(UUID event) {
    eventuallyWithWakeUps().until(() -> deadLetterOf(event), "OPEN PROVIDER_UNAVAILABLE"::equals);
  }

  private void givenAnAttemptOfUnknownOutcome(UUID event, String ago) {
    jdbc.sql(
            """
            insert into processed_event (event_id, order_id, state, attempts, unknown_since)
            values (?, gen_random_uuid(), 'UNSENT', 1, now() - cast(? as interval))
            """)
        .params(event, ago)
        .update();
  }

  private boolean outcomeUnknown(UUID event) {
    return one(
        Boolean.class,
        "select unknown_since is not null from processed_event where event_id = ?",
        event);
  }

  private double connectionsMissed() {
    return meters.get("hikaricp.connections.timeout").counter().count();
  }

  private int idleTransactions() {
    return one(
        Integer.class,
        """
        select count(*) from pg_stat_activity
        where datname = current_database() and state like 'idle in transaction%'
        """);
  }

  private int underWay(List<UUID> events) {
    return jdbc.sql(
            "select count(*) from processed_event where state = 'SENDING' and event_id in (:events)")
        .param("events", events)
        .query(Integer.class)
        .single();
  }

  private int attemptsOf(UUID event) {
    return one(Integer.class, "select attempts from processed_event where event_id = ?", event);
  }
}
