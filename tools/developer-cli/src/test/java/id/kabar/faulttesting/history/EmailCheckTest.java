package id.kabar.faulttesting.history;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.DiscardedEvent;
import id.kabar.faulttesting.history.Fact.Erasure;
import id.kabar.faulttesting.history.Fact.ExtraEmail;
import id.kabar.faulttesting.history.Fact.LogStart;
import id.kabar.faulttesting.history.Fact.OrderChange;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.faulttesting.history.Verdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Orders with several emails, and what operators do to them. */
class EmailCheckTest {

  private final Past past = Past.of("a");

  @Test
  void refundNeedsItsOwnEmail() {
    refund("r");
    assertThat(past.kinds()).containsExactly(Kind.VANISHED);
    past.consumersAreAt(History.EVENTS_TOPIC, 0);
    assertThat(past.judge().figures().pending()).isOne();
    past.mailed("r");
    past.consumersAreAt(History.EVENTS_TOPIC, 1);
    assertThat(past.judge().isCleanAndAtRest()).isTrue();
    assertThat(past.judge().figures().mailed()).isEqualTo(2);
  }

  @Test
  void refundAndEventNeedEachOther() {
    past.facts.add(new OrderChange("r", "a", Action.REFUND, "1"));
    past.append("a", "OrderShipped", "s", Past.PENDING);
    assertThat(past.kinds()).containsExactly(Kind.LOST, Kind.GHOST);
  }

  @Test
  void refundMayPrecedeOnlyADeadLetteredReceipt() {
    past.neverMailed("event-a");
    refund("r");
    past.mailed("r");
    past.mailed("event-a");
    assertThat(past.kinds()).containsExactly(Kind.OUT_OF_ORDER);
    past.facts.add(new DeadLetter("event-a", "RESOLVED", "REJECTED", Past.NOON));
    assertThat(past.kinds()).isEmpty();
  }

  @Test
  void refundsMatchTheResponsesToTheirRequests() {
    past.responded(Action.PLACE_AND_PAY, null, 0, Outcome.UNKNOWN);
    past.responded(Action.REFUND, "a", 0, Outcome.OK);
    assertThat(past.kinds()).containsExactly(Kind.LOST);
    refund("REFUND-0");
    past.mailed("REFUND-0");
    assertThat(past.kinds()).isEmpty();
    refund("unrequested");
    past.mailed("unrequested");
    assertThat(past.kinds()).containsExactly(Kind.GHOST);
  }

  @Test
  void resentEmailIsSentExactlyOnce() {
    past.facts.add(new ExtraEmail("again", "a"));
    past.publish(History.DEAD_LETTER_TOPIC, "a", "again", Map.of(History.CAUSE, "REJECTED"));
    assertThat(past.kinds()).containsExactly(Kind.VANISHED);
    past.mailed("again");
    assertThat(past.kinds()).isEmpty();
    past.mailed("again");
    assertThat(past.kinds()).containsExactly(Kind.MAILED_TWICE);
    assertThat(new History(past.facts).since(Past.NOON.plusSeconds(1)).all(Delivery.class))
        .isEmpty();
  }

  @Test
  void discardsErasuresAndTestEmailsAreNotViolations() {
    past.neverMailed("event-a");
    past.facts.add(new Erasure("a"));
    past.facts.add(new ProcessedEvent("event-a", "ERASED", null));
    past.change(
        TopicRecord.class,
        it -> new TopicRecord(it.topic(), 0, it.offset(), it.timestamp(), "a", it.headers(), "{}"));
    past.ordered("b", "PAID");
    past.facts.add(new DiscardedEvent("event-b", "b", "OrderPaid"));
    past.facts.add(Past.delivery("7e577e57-7e57-4c11-8a52-3f1d2b6c9e01", 1));

    assertThat(past.kinds()).isEmpty();
    assertThat(past.judge().toString()).contains("2 emails: 0 sent", "2 discarded or erased");
  }

  @Test
  void eventThatKafkaDeletedIsCheckedByItsEmail() {
    past.remove(TopicRecord.class, "event-a");
    past.facts.add(new LogStart(History.TOPIC, 0, 1));
    assertThat(past.kinds()).isEmpty();
    past.neverMailed("event-a");
    assertThat(past.kinds()).containsExactly(Kind.VANISHED);
  }

  /** The check cannot notice the loss of an email whose type it does not know. */
  @Test
  void knowsEveryTypeThatTheRelayRoutes() throws IOException {
    String settings =
        Files.readString(Path.of("../../outbox-relay/src/main/resources/application.yaml"));
    var routes =
        Pattern.compile("(?m)^ {4}([A-Z]\\w+): (order\\.\\w+)$")
            .matcher(settings)
            .results()
            .collect(toMap(route -> route.group(1), route -> route.group(2)));

    assertThat(routes).containsKey(History.PAID);
    assertThat(History.ROUTES).containsAllEntriesOf(routes);
  }

  private void refund(String id) {
    past.facts.add(new OrderChange(id, "a", Action.REFUND, id));
    past.append(
        "a", "OrderRefunded", id, Past.at(past.publish(History.EVENTS_TOPIC, "a", id, Map.of())));
  }
}
