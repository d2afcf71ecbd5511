package id.kabar.faulttesting.history;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.Attachment;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.RequestedEmail;
import id.kabar.faulttesting.history.Verdict.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requested emails, of the order {@code a} or standalone, and attachments. */
class RequestedEmailCheckTest {

  private static final String ANI = "ani@bücher.example";

  private final Past past = Past.of("a");

  @ParameterizedTest
  @ValueSource(strings = {"a", "standalone"})
  void reportsALostAndADoubledEmail(String aggregate) {
    requested(aggregate);
    assertThat(past.kinds()).containsExactly(Kind.VANISHED);
    accepted("Ani@xn--bcher-kva.example");
    assertThat(past.judge().isCleanAndAtRest()).isTrue();
    assertThat(past.judge().figures().mailed()).isEqualTo(2);
    accepted(ANI);
    assertThat(past.kinds()).containsExactly(Kind.MAILED_TWICE);
  }

  @Test
  void requestAndEventNeedEachOther() {
    past.facts.add(new RequestedEmail("lost", "a", "key", List.of(), Past.NOON));
    past.append("a", "EmailRequested", "ghost", Past.PENDING);
    assertThat(past.kinds()).containsExactly(Kind.LOST, Kind.GHOST);
  }

  @Test
  void emailMustNotOvertakeTheReceiptOfItsOrder() {
    past.neverMailed("event-a");
    requested("a");
    accepted(ANI);
    past.mailed("event-a");
    assertThat(past.kinds()).containsExactly(Kind.OUT_OF_ORDER);
  }

  @Test
  void reportsAnotherRecipient() {
    requested("a");
    accepted("budi@bücher.example");
    assertThat(past.kinds()).containsExactly(Kind.WRONG_EMAIL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"invoice", "invoice altered", "invoice label label"})
  void reportsAMissingAlteredOrDoubledAttachment(String sent) {
    requested("standalone", "invoice", "label");
    accepted(ANI, sent.split(" "));
    assertThat(past.kinds()).containsExactly(Kind.WRONG_EMAIL);
  }

  @Test
  void allowsFixedAttachments() {
    requested("standalone", "invoice", "label");
    accepted(ANI, "terms", "invoice", "label");
    assertThat(past.kinds()).isEmpty();
  }

  @Test
  void emailsMatchTheResponsesToTheirRequests() {
    past.responded(Action.PLACE_AND_PAY, null, 0, Outcome.UNKNOWN);
    past.responded(Action.EMAIL, "a", 0, Outcome.OK);
    past.reported(Action.EMAIL, "row", 0, Outcome.OK);
    requested("a");
    accepted(ANI);
    assertThat(past.kinds()).containsExactly(Kind.LOST, Kind.LOST, Kind.GHOST);
  }

  @Test
  void earlierStandaloneEmailIsLeftOutEvenWithoutItsEvent() {
    requested("standalone");
    accepted(ANI);
    past.remove(OutboxEvent.class, "email");
    History later = new History(past.facts).since(Past.NOON.plusSeconds(1));
    assertThat(HistoryCheck.judge(later).violations()).isEmpty();
  }

  private void requested(String aggregate, String... files) {
    past.facts.add(
        new RequestedEmail("email", aggregate, "key", List.of(Delivery.hashOf(ANI)), Past.NOON));
    List.of(files).forEach(file -> past.facts.add(new Attachment("email", file)));
    var record = past.publish(History.EVENTS_TOPIC, aggregate, "email", Map.of());
    past.append(aggregate, "EmailRequested", "email", Past.at(record));
  }

  private void accepted(String recipient, String... files) {
    past.facts.add(new Delivery("email", 1, 0, Delivery.hashOf(recipient), List.of(files)));
  }
}
