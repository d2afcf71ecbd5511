package id.kabar.notification.restore;

import static id.kabar.notification.store.GivenStore.id;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same order number, kind and reference under another event id is neither sent nor dropped. */
@Tag("slow")
@Tag("sql")
class RepeatedReportsIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final NewEmail first = email("OrderPaid.v1", "orderNumber=1");
  private final NewEmail again = email("OrderPaid.v1", "orderNumber=1");

  @BeforeEach
  void empty() {
    store.empty();
    store.run("delete from reported_email");
  }

  @ParameterizedTest
  @CsvSource({
    "OrderPaid.v1,          orderNumber=1,             totalAmount=2, 1",
    "OrderPaid.v1,          orderNumber=1 copyOf=ID,   copyOf=ID,     1",
    "OrderConfirmed.v1,     orderNumber=1,             totalAmount=2, 1",
    "OrderCancelled.v1,     orderNumber=1,             totalAmount=2, 1",
    "PaidOrderCancelled.v1, orderNumber=1,             totalAmount=2, 1",
    "OrderRefunded.v1,      orderNumber=1 reference=A, amount=2,      1",
    "OrderShipped.v1,       orderNumber=1 reference=A, carrier=B,     1",
    "OrderTrackingAdded.v1, orderNumber=1 reference=A, carrier=B,     1",
    "EmailRequested.v1/a,   orderNumber=1 key=A,       emailId=ID,    1",
    "EmailRequested.v1/a,   emailId=ID key=A,          emailId=ID,    1",
    "EmailRequested.v1/a,   emailId=ID key=A,          key=B,         0",
    "OrderShipped.v1,       orderNumber=1 reference=A, reference=B,   0",
    "OrderPaid.v1,          orderNumber=1,             orderNumber=2, 0",
    "OrderPaid.v1,          orderNumber=1,             copyOf=ID,     0",
    "OrderPaid.v1,          orderNumber=1,             resendOf=ID,   0",
    "OrderPaid.v1,          orderId=ID,                orderId=ID,    0",
    "OfAPlugin.v1,          orderNumber=1 key=A,       key=A,         0"
  })
  void onlyTheSameReportIsWithheld(String type, String fields, String change, int withheld) {
    store.enqueue(email(type, fields), email(type, fields + " " + change));

    assertThat(store.texts("select reason from dead_letter")).hasSize(withheld);
    assertThat(store.claim()).hasSize(2 - withheld);
  }

  @Test
  void kindsOfOneOrderAreDifferentReports() {
    store.enqueue(first, email("OrderConfirmed.v1", "orderNumber=1"));

    assertThat(store.claim()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"QUEUED", "SENT", "DEAD_LETTER"})
  void deadLetterNamesTheOtherEventWhateverBecameOfIt(String status) {
    store.enqueue(first);
    if (status.equals("SENT")) {
      store.markSent(store.claimOnly(first));
    } else if (status.equals("DEAD_LETTER")) {
      store.deadLetter(store.claimOnly(first), Cause.REJECTED);
    }

    store.enqueue(again);

    assertThat(store.enqueue(first, again)).isZero();
    assertOnlyWithheld(again);
    assertThat(store.texts("select detail from dead_letter where reason is not null").getFirst())
        .contains(id(first).toString(), status);
  }

  @Test
  void firstInABatchIsSentAlsoIfKafkaRepeatsIt() {
    store.enqueue(first, again, first, again);

    assertOnlyWithheld(again);
    store.claimOnly(first);
  }

  @Test
  void deadLetterOfALostEventIsNotRequeuedAfterAnotherEventOfItsReport() {
    Envelope lost =
        new Envelope(id(first), UUID.randomUUID(), first.envelope().type(), new byte[0]);
    store.possiblySent.deadLetter(lost, new RecordHeaders(), Instant.now(), "lost");
    store.enqueue(again);

    store.enqueue(first);

    assertOnlyWithheld(first);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restoredLedgerFindsTheOtherEventInKafka(boolean alreadyWaiting) {
    if (alreadyWaiting) {
      store.enqueue(again);
    }

    store.possiblySent.remember(List.of(again, first));
    store.enqueue(again);

    assertOnlyWithheld(again);
  }

  @Test
  void eventsOfAnOlderVersionAreReadOnce() {
    store.run("update reconciliation set older_reports_from = now()");
    List<Instant> reads = new ArrayList<>();
    PublishedEmails kafka =
        (from, batches) -> {
          reads.add(from);
          batches.accept(List.of(first));
        };
    var unrecorded = new UnrecordedEvents(store.jdbc, kafka, store.possiblySent, _ -> {});

    unrecorded.collectOlderReports();
    unrecorded.collectOlderReports();
    store.enqueue(again);

    assertThat(reads).hasSize(1);
    assertOnlyWithheld(again);
  }

  @Test
  void keyExpiresWithTheLedger() {
    store.enqueue(first);
    store.run("update reported_email set received_at = now() - interval '46 days'");

    assertThat(store.pruning.pruneLedger(Duration.ofDays(47))).isZero();
    assertThat(store.pruning.pruneLedger(Duration.ZERO)).isOne();
  }

  private static void assertOnlyWithheld(NewEmail email) {
    assertThat(
            store.texts(
                "select concat_ws(' ', event_id, state, cause) from dead_letter where reason = 'REPORTED_AGAIN'"))
        .containsExactly(id(email) + " OPEN OUTCOME_UNKNOWN");
    assertThat(store.texts("select event_id from inbox")).doesNotContain(id(email).toString());
  }

  /** The last value of a field counts, and ID stands for a new id. */
  private static NewEmail email(String type, String fields) {
    String json =
        "{\""
            + fields
                .replace("ID", UUID.randomUUID().toString())
                .replace("=", "\":\"")
                .replace(" ", "\",\"")
            + "\"}";
    var event =
        new Envelope(
            UUID.randomUUID(), UUID.randomUUID(), "id.kabar." + type, json.getBytes(UTF_8));
    return new NewEmail(
        event, null, new RecordHeaders(), null, Instant.now(), new OrderPosition(1, null, null));
  }
}
