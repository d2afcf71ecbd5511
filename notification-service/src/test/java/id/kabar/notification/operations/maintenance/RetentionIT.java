package id.kabar.notification.operations.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.notification.kafka.Topics;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** How long an event is known, and what a clock that is set back does to it. */
class RetentionIT extends RunningService {

  @Autowired Retention retention;
  @Autowired Topics topics;

  @Test
  void anEventIsKnownForAsLongAsTheBrokerKeepsIt() throws Exception {
    UUID event = UUID.randomUUID();
    jdbc.sql(
            """
            insert into processed_event (event_id, order_id, state, attempts, provider_message_id, sent_at)
            values (?, gen_random_uuid(), 'SENT', 1, 'message', now() - interval '60 days')
            """)
        .param(event)
        .update();
    keepEventsFor(Duration.ofDays(100));
    retention.prune();
    assertThat(stateOf(event)).isEqualTo("SENT");

    keepEventsFor(Duration.ofDays(7));
    retention.prune();
    assertThat(stateOf(event)).isEqualTo("ABSENT");
  }

  @Test
  void aDiscardedEmailIsNotSentHoweverLateItsEventComesAgain() throws Exception {
    UUID event = UUID.randomUUID();
    UUID order = UUID.randomUUID();
    PROVIDER.answersFor(event, 422);
    records().paid(event, order);
    awaitDeadLetter(event, "OPEN REJECTED");
    long letter = idOf(event);
    post("/dead-letters/" + letter + "/discard", "{\"reason\":\"they know\"}");
    for (String age :
        List.of(
            "dead_letter set settled_at = settled_at - interval '100 days'",
            "processed_event set last_failed_at = last_failed_at - interval '100 days'")) {
      jdbc.sql("update " + age + " where event_id = ?").param(event).update();
    }
    PROVIDER.reset();
    keepEventsFor(Duration.ofDays(200));
    retention.prune();
    UUID next = UUID.randomUUID();
    records().paid(event, order);
    records().paid(next, order);
    awaitSent(next);
    assertThat(PROVIDER.callsFor(event)).isZero();

    keepEventsFor(Duration.ofDays(7));
    retention.prune(); // prunes the event, and the next time its dead letter
    retention.prune();
    assertThat(deadLetterOf(event)).isEqualTo("NONE");
    String audit = "select concat(action, reason) from dead_letter_audit where letter_id = ?";
    assertThat(one(String.class, audit, letter)).as("without its reason").isEqualTo("DISCARD");
  }

  @Test
  @Tag("slow")
  void noEmailWaitsUntilAClockThatWasSetBackHasCaughtUp() {
    suspendSending();
    UUID event = records().paid();
    String written =
        """
        update inbox
        set since = since + interval '1 hour', due_at = due_at + interval '1 hour'
        where event_id = ?
        """;
    eventually().until(() -> jdbc.sql(written).param(event).update() == 1);
    activateSending();
    awaitSent(event);
    // It would stay at the top of the list of emails that other tests read.
    jdbc.sql("delete from processed_event where event_id = ?").param(event).update();
  }

  /** As if both had been written before the database's clock was set back by an hour. */
  @Test
  void neitherAPauseNorAClaimOutlivesAClockThatIsSetBack() {
    UUID event = UUID.randomUUID();
    UUID order = UUID.randomUUID();
    jdbc.sql("update provider set throttled_until = now() + interval '1 hour'").update();
    jdbc.sql(
            """
            insert into processed_event
                (event_id, order_id, state, owner, claim_expires_at, attempts, unknown_since)
            values (?, ?, 'SENDING', 'dead', now() + interval '1 hour', 1, now())
            """)
        .params(event, order)
        .update();
    records().paid(event, order);

    awaitSent(event);
  }

  private void keepEventsFor(Duration time) throws Exception {
    TestKafka.shared()
        .configure(settings.topics().orderPaid(), "retention.ms", Long.toString(time.toMillis()));
    // The broker learns of the change after the controller has confirmed it.
    eventually().until(topics::retention, time::equals);
  }
}
