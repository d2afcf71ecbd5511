package id.kabar.notification.operations.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.store.GivenRefusals;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.support.database.SqlFile;
import id.kabar.support.digest.Sha256;
import id.kabar.testservers.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Erasure of a customer's data. */
@Tag("sql")
class ErasureIT extends RunningService {

  private static final String RINA = "rina.gone@xn--bcher-kva.example";

  @Autowired Database database;
  @Autowired CorrectedOrders corrected;
  @Autowired BeanFactory service;

  private final UUID event = UUID.randomUUID();
  private final UUID order = UUID.randomUUID();
  private final String address = "gone-" + UUID.randomUUID() + "@example.com";

  @Test
  void anErasedCustomerIsInNoTableAndTheEmailThatWaitedIsNotSent() {
    UUID rejection = paidBy(RINA, 422);
    awaitDeadLetter(rejection, "OPEN REJECTED");
    records().value("rina", "not JSON, but " + RINA, "id.kabar.OrderPaid.v1");
    eventually().until(() -> database.columnsWith("but rina.gone").size() == 1);
    post("/dead-letters/" + idOf(rejection) + "/discard", "{\"reason\":\"" + RINA + " asked\"}");
    suspendSending();
    UUID waiting = paidBy(RINA, 202);
    UUID another = paidBy("ka" + RINA, 202);
    eventually().until(() -> database.columnsWith(waiting.toString()).size() >= 1);
    eventually().until(() -> database.columnsWith(another.toString()).size() >= 1);

    Response erasure =
        post(
            "/erasures",
            "{\"addresses\":[\"rina.gone@b\u00fccher.example\",\"Rina.Gone@xn--bcher-kva.example\"]}");

    assertThat(erasure.status()).as(erasure.text()).isEqualTo(200);
    assertThat(erasure.json().get("waiting").asInt()).isEqualTo(1);
    assertThat(erasure.json().get("letters").asInt()).isEqualTo(2);
    JsonNode keptUntil = erasure.json().get("keptInTopicsUntil").get(settings.topics().orderPaid());
    assertThat(Instant.parse(keptUntil.asString()))
        .as("the retention and a segment's seven days")
        .isAfter(Instant.now().plus(settings.topics().retention()).plus(Duration.ofDays(6)));
    assertThat(database.columnsWith("\"rina.gone")).isEmpty();
    assertThat(database.columnsWith(" rina.gone")).isEmpty();
    PROVIDER.reset();
    activateSending();
    eventually().until(() -> stateOf(waiting), "ERASED"::equals);
    assertThat(PROVIDER.callsFor(waiting)).isZero();
    awaitSent(another);
    assertThat(PROVIDER.callsFor(another)).as("who is called much alike").isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void refusedEmailIsClosedAtOnceOrAfterItsCall() {
    suspendSending();
    UUID inFlight = UUID.randomUUID();
    for (UUID each : List.of(event, inFlight)) {
      pay(each, UUID.randomUUID());
      awaitWaiting(each);
      GivenRefusals.mark(jdbc, each);
    }
    String setClaim =
        "update processed_event set (state, owner, claim_expires_at) = (%s) where event_id = ?";
    jdbc.sql(setClaim.formatted("'SENDING', 'other', now()")).param(inFlight).update();
    int refused = get("/provider").required("refused").asInt();

    erase();

    assertThat(get("/provider").required("refused").asInt()).isEqualTo(refused - 1);
    assertThat(List.of(event, inFlight)).map(this::stateOf).containsExactly("ERASED", "SENDING");
    jdbc.sql(setClaim.formatted("'UNSENT', null, null")).param(inFlight).update();
    GivenErasures.reapply(service);
    eventually().until(() -> stateOf(inFlight), "ERASED"::equals);
  }

  @Test
  void emailToAnotherAddressOfTheCustomerIsErasedWithTheOrder() {
    suspendSending();
    UUID waiting = paidBy("his.other@example.com", 202);
    eventually().until(() -> !database.columnsWith("his.other").isEmpty());
    UUID order = one(UUID.class, "select order_id from inbox where event_id = ?", waiting);

    post("/erasures", "{\"addresses\":[\"%s\"],\"orders\":[\"%s\"]}".formatted(RINA, order));

    assertThat(database.columnsWith("his.other")).isEmpty();
  }

  @Test
  void eventThatWasUnreadIsStoredWithoutPersonalDataAndOnlyANewOrderIsMailed() {
    erase();
    suspendSending();
    pay(event, order);
    awaitWaiting(event);
    assertThat(database.columnsWith(address)).isEmpty();

    UUID next = UUID.randomUUID();
    pay(next, UUID.randomUUID());
    activateSending();

    awaitSent(next);
    assertNotMailed();
  }

  @Test
  void eventIsNotMailedUnderTheOrderIdThatItHadBeforeAFailover() {
    ORDERS.erased(order, event);
    corrected.refresh();

    pay(event, UUID.randomUUID());

    assertNotMailed();
  }

  @Test
  void waitingEmailIsNotSentOnceItsOrderIsListed() {
    suspendSending();
    pay(event, order);
    eventually().until(() -> !database.columnsWith(address).isEmpty());

    corrected.addErased(List.of(order));
    activateSending();

    assertNotMailed();
  }

  @Test
  void unreadableEventIsCopiedWithoutPersonalDataAndClosed() {
    erase();
    jdbc.sql("delete from corrected_order_task").update(); // the erasure was long ago

    records().value(order.toString(), "not JSON, but " + address, "id.kabar.OrderPaid.v1");

    String copied = "select count(dead_letter_offset) = 1 from dead_letter where order_id = ?";
    eventually().until(() -> one(Boolean.class, copied, order));
    assertThat(deadLetters().all())
        .filteredOn(copy -> Arrays.equals(copy.key(), order.toString().getBytes(UTF_8)))
        .map(copy -> new String(copy.value(), UTF_8))
        .containsExactly("erased");
    GivenErasures.reapply(service);
    assertThat(database.columnsWith(address)).isEmpty();
    assertThat(one(String.class, "select state from dead_letter where order_id = ?", order))
        .isEqualTo("DISCARDED");
  }

  @Test
  void deadLetterAndWaitingEmailFromBeforeTheErasureAreErasedWithoutARequest() {
    PROVIDER.answers(422);
    pay(event, order);
    awaitDeadLetter(event, "OPEN REJECTED");
    suspendSending();
    UUID waiting = UUID.randomUUID();
    pay(waiting, UUID.randomUUID());
    eventually().until(() -> !database.columnsWith(waiting.toString()).isEmpty());
    ORDERS.erased(order, waiting);

    GivenErasures.reapply(service);

    assertThat(database.columnsWith(address)).isEmpty();
    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED REJECTED");
    assertThat(stateOf(event)).isEqualTo("ERASED");
  }

  @Test
  void erasingAnotherRecipientStopsTheirEmailButNotThoseOfTheOrder() {
    suspendSending();
    request(event, UUID.randomUUID());
    eventually().until(() -> !database.columnsWith(address).isEmpty());

    post("/erasures", "{\"addresses\":[\"%s\"]}".formatted(address)).expect(200);
    UUID next = UUID.randomUUID();
    String follows = "{\"sequence\":2,\"previousEventId\":\"%s\",".formatted(event);
    records()
        .value(
            order.toString(),
            OrderPaidRecords.json(next, order).replace("{", follows),
            "id.kabar.OrderPaid.v1");
    activateSending();

    assertNotMailed();
    eventually().until(() -> stateOf(next), List.of("ERASED", "SENT")::contains);
    assertThat(PROVIDER.callsFor(next)).isOne();
    assertThat(database.columnsWith(address)).isEmpty();
  }

  @Test
  void listedEmailIsErasedFromTheInboxAndDeadLettersAndWhenItArrivesLater() {
    List<UUID> emails = List.of(UUID.randomUUID(), UUID.randomUUID(), UUID.randomUUID());
    PROVIDER.answers(422);
    request(event, emails.get(0));
    eventually()
        .until(() -> deadLetterOf(event), state -> String.valueOf(state).startsWith("OPEN"));
    suspendSending();
    awaitWaiting(request(UUID.randomUUID(), emails.get(1)));

    corrected.addErased(emails);
    GivenErasures.reapply(service);
    assertThat(database.columnsWith(address)).isEmpty();
    awaitWaiting(request(UUID.randomUUID(), emails.get(2)));

    assertThat(database.columnsWith(address)).isEmpty();
    assertThat(stateOf(event)).isEqualTo("ERASED");
    assertThat(corrected.isErased(order, null, null)).isFalse();
  }

  @Test
  void keptOrdersEmailsLoseTheFormerAddressAndAreStillSent() {
    PROVIDER.answers(422);
    pay(event, order);
    awaitDeadLetter(event, "OPEN REJECTED");
    suspendSending();
    UUID waiting = UUID.randomUUID();
    pay(waiting, order);
    awaitWaiting(waiting);
    ORDERS.corrected(order, "right@example.com");

    post("/erasures", "{\"addresses\":[\"%s\"],\"kept\":[\"%s\"]}".formatted(address, order))
        .expect(200);

    assertThat(database.columnsWith(address)).isEmpty();
    assertThat(deadLetterOf(event)).isEqualTo("OPEN REJECTED");
    PROVIDER.reset();
    activateSending();
    awaitSent(waiting);
    post("/dead-letters/" + idOf(event) + "/replay", "{}").orFail();
    awaitSent(event);
  }

  @Test
  @Tag("slow")
  void twoSlicesCountEachEmailOnceAndKeepTheKeptOne() {
    suspendSending();
    UUID kept = UUID.randomUUID();
    UUID keptOrder = UUID.randomUUID();
    UUID unknown = UUID.randomUUID();
    pay(kept, keptOrder);
    pay(event, order);
    pay(unknown, UUID.randomUUID());
    List.of(kept, event, unknown).forEach(this::awaitWaiting);
    ORDERS.corrected(keptOrder, "right@example.com");
    // Without its task, as if the first slice had come before the periodic erasure.
    database.execute(
        """
        insert into corrected_order (order_id, erased) values ('%1$s', true);
        delete from corrected_order_task where subject = '%1$s'
        """
            .formatted(order));
    String slice = "{\"addresses\":[\"%s\"],\"kept\":[\"%s\"],\"orders\":[\"%s\"]}";

    Response first = post("/erasures", slice.formatted(address, keptOrder, UUID.randomUUID()));
    assertThat(database.columnsWith(address)).isEmpty();
    Response second = post("/erasures", slice.formatted(address, keptOrder, order));

    assertThat(List.of(first, second))
        .map(response -> response.json().required("waiting").asInt())
        .containsExactly(2, 1);
    PROVIDER.reset();
    activateSending();
    awaitSent(kept);
    assertNotMailed();
  }

  @Test
  void repeatedErasureOfAFormerAddressReachesOnlyTheKeptOrders() {
    PROVIDER.answers(422);
    pay(event, order);
    awaitDeadLetter(event, "OPEN REJECTED");
    suspendSending();
    UUID waiting = UUID.randomUUID();
    pay(waiting, order);
    UUID later = UUID.randomUUID();
    pay(later, UUID.randomUUID());
    awaitWaiting(waiting);
    awaitWaiting(later);
    ORDERS.corrected(order, "right@example.com");
    listErasedFormerAddress(address);

    GivenErasures.reapply(service);

    assertThat(
            database.texts(
                "select event_id from (select event_id, payload from inbox union all select event_id, payload from dead_letter) e where position('%s' in payload) > 0"
                    .formatted(address)))
        .containsExactly(later.toString());
    assertThat(deadLetterOf(event)).isEqualTo("OPEN REJECTED");
    PROVIDER.reset();
    activateSending();
    awaitSent(waiting);
    awaitSent(later);
  }

  /** The digest is of the normalized mailbox, but an event spells it for the mail servers. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "NAME."@example.com        | NAME.@example.com          | NAME.@example.com
          "NAME."@example.com        | NAME.@example.com          | "NAME."@example.com
          "NAME"@example.com         | NAME@example.com           | NAME@example.com
          NAME@xn--bcher-kva.example | NAME@xn--bcher-kva.example | NAME@bücher.example
          NAME@Bücher.example        | NAME@xn--bcher-kva.example | NAME@xn--bcher-kva.example
          """)
  void repeatedErasureOfAFormerAddressFindsEverySpelling(
      String inEvent, String mailbox, String inData) {
    String name = "gone-" + UUID.randomUUID();
    suspendSending();
    ObjectNode json =
        (ObjectNode) JsonMapper.shared().readTree(OrderPaidRecords.json(event, order));
    json.put("customerEmail", inEvent.replace("NAME", name));
    json.putObject("data").put("contact", inData.replace("NAME", name));
    records().value(order.toString(), json.toString(), "id.kabar.OrderPaid.v1");
    awaitWaiting(event);
    assertThat(database.columnsWith(name)).contains("inbox.payload");
    ORDERS.corrected(order, "right@example.com");
    listErasedFormerAddress(mailbox.replace("NAME", name));

    GivenErasures.reapply(service);

    assertThat(database.columnsWith(name)).isEmpty();
    activateSending();
    awaitSent(event);
  }

  private void listErasedFormerAddress(String mailbox) {
    UUID salt = UUID.randomUUID();
    ORDERS.lists(
        "erasedFormerAddresses",
        "{\"salt\":\"%s\",\"digest\":\"%s@kabar.invalid\",\"keptIds\":[\"%s\"]}"
            .formatted(salt, Sha256.hex((salt + "\n" + mailbox).getBytes(UTF_8)), order));
  }

  @Test
  void addressIsMaskedInNewReasonsAndInThoseOfOlderVersions() {
    UUID paid = ORDERS.paid();
    PROVIDER.answers(422);
    pay(event, paid);
    awaitDeadLetter(event, "OPEN REJECTED");
    String deadLetter = "/dead-letters/" + idOf(event);
    post(deadLetter + "/discard", "{\"reason\":\"for typed-" + address + "\"}").orFail();
    assertThat(database.columnsWith("typed-" + address)).isEmpty();
    database.execute(
        """
        update dead_letter_audit set reason = %1$s where letter_id = %2$s;
        insert into provider_audit (operator, manual, reason) values ('operator', 'PAUSED', %1$s);
        update provider set manual_reason = %1$s;
        insert into resend (event_id, order_id, operator, reason, recipient) values (gen_random_uuid(), '%3$s', 'operator', %1$s, '***')
        """
            .formatted("$$for '" + address + "'$$", idOf(event), paid));

    ServiceClient reader = anonymous().as("tamu", "look");
    for (String path : List.of(deadLetter, "/provider", "/orders/" + paid)) {
      assertThat(reader.get(path).toString()).contains("for ***@***").doesNotContain(address);
    }
    erase();
    assertThat(database.columnsWith(address)).isEmpty();
  }

  @Test
  void reasonsAboutTheOrderAreBlankedAndThoseOfBulkActionsStay() {
    jdbc.sql(
            """
            with closed as (
              insert into dead_letter (reference, event_id, order_id, cause, detail, state, attempts,
                                       first_failed_at, last_failed_at, settled_at, dead_letter_offset, headers)
              values (gen_random_uuid(), gen_random_uuid(), :order, 'REJECTED', '', 'DISCARDED', 1, now(), now(), now(), 0, '[]')
              returning id
            )
            insert into dead_letter_audit (operator, action, letter_id, filter, count, reason)
            select 'support', action, id, filter, 1, reason
            from closed, (values ('DISCARD', null, 'rina visited'), ('REPLAY_FILTER', 'all', 'bulk reason')) given (action, filter, reason);
            insert into resend (event_id, order_id, operator, reason, recipient)
            values (gen_random_uuid(), :order, 'support', 'rina visited', 'r***@visited.example'),
                   (gen_random_uuid(), gen_random_uuid(), 'support', 'about budi', 'b***@example.com')
            """)
        .param("order", order)
        .update();
    assertThat(database.columnsWith("visited"))
        .contains("dead_letter_audit.reason", "resend.reason", "resend.recipient");

    erase();

    assertThat(database.columnsWith("visited")).isEmpty();
    assertThat(database.columnsWith("bulk reason")).contains("dead_letter_audit.reason");
    assertThat(database.columnsWith("about budi")).contains("resend.reason");
  }

  /** The CLI selects even one dead letter with a filter. */
  @ParameterizedTest
  @CsvSource({"discard, REJECTED", "replay, REJECTED", "replay, OUTCOME_UNKNOWN"})
  void reasonOfAnActionByFilterStaysOnlyIfItConcernedSeveralOrders(String action, String cause) {
    suspendSending();
    List<Long> own = List.of(openDeadLetter(order, cause), openDeadLetter(order, cause));
    List<Long> mixed =
        List.of(openDeadLetter(order, cause), openDeadLetter(UUID.randomUUID(), cause));
    operator().post("/dead-letters/" + action, Map.of("ids", own, "reason", "own " + event));
    operator().post("/dead-letters/" + action, Map.of("ids", mixed, "reason", "mixed " + event));
    assertThat(database.columnsWith("own " + event)).contains("dead_letter_audit.reason");

    erase();

    assertThat(database.columnsWith("own " + event)).isEmpty();
    assertThat(database.columnsWith("mixed " + event)).contains("dead_letter_audit.reason");
  }

  private long openDeadLetter(UUID ofOrder, String cause) {
    UUID id = UUID.randomUUID();
    return jdbc.sql(
            """
            with ledger as (
              insert into processed_event (event_id, order_id, state, attempts, unknown_since)
              values (:event, :order, 'UNSENT', 1, case :cause when 'OUTCOME_UNKNOWN' then now() - interval '9 days' end)
            )
            insert into dead_letter (reference, event_id, order_id, cause, detail, state, attempts,
                                     first_failed_at, last_failed_at, dead_letter_offset, headers, payload)
            values (gen_random_uuid(), :event, :order, :cause, '', 'OPEN', 1, now(), now(), 0, '[]', convert_to(:json, 'UTF8'))
            returning id
            """)
        .params(
            Map.of(
                "event", id,
                "order", ofOrder,
                "cause", cause,
                "json", OrderPaidRecords.json(id, ofOrder)))
        .query(Long.class)
        .single();
  }

  @Test
  void reasonsAboutAnEmailOfAnotherCustomersOrderAreBlanked() {
    jdbc.sql(
            """
            with resent as (
              insert into resend (event_id, order_id, original_id, operator, reason, recipient)
              values (gen_random_uuid(), :order, :event, 'support', 'giftee phoned', 'g***@giftee.example')
              returning event_id
            ), closed as (
              insert into dead_letter (reference, event_id, order_id, cause, detail, state, attempts,
                                       first_failed_at, last_failed_at, settled_at, dead_letter_offset, headers)
              select gen_random_uuid(), event_id, :order, 'REJECTED', '', 'DISCARDED', 1, now(), now(), now(), 0, '[]'
              from resent
              returning id
            )
            insert into dead_letter_audit (operator, action, letter_id, count, reason)
            select 'support', 'DISCARD', id, 1, 'giftee moved' from closed;
            insert into resend (event_id, order_id, operator, reason, recipient)
            values (gen_random_uuid(), :order, 'support', 'the buyer phoned', 'b***@example.com')
            """)
        .param("order", order)
        .param("event", event)
        .update();
    assertThat(database.columnsWith("giftee"))
        .contains("dead_letter_audit.reason", "resend.reason", "resend.recipient");

    post("/erasures", "{\"addresses\":[\"%s\"],\"events\":[\"%s\"]}".formatted(address, event))
        .expect(200);

    assertThat(database.columnsWith("giftee")).isEmpty();
    assertThat(database.columnsWith("the buyer phoned")).contains("resend.reason");
    assertThat(corrected.isErased(order, event, null)).isFalse();
  }

  @Test
  void migrationBlanksTheReasonsThatAnOlderVersionsErasureHasKept() {
    database.execute(
        """
        insert into corrected_order (order_id, erased) values ('%1$s', true), ('%2$s', true);
        delete from corrected_order_task where subject in ('%1$s', '%2$s');
        insert into resend (event_id, order_id, operator, reason, recipient)
        values (gen_random_uuid(), '%1$s', 'support', 'long since erased', 'l***@example.com');
        with closed as (
          insert into dead_letter (reference, event_id, order_id, cause, detail, state, attempts,
                                   first_failed_at, last_failed_at, settled_at, dead_letter_offset, headers)
          values (gen_random_uuid(), gen_random_uuid(), '%2$s', 'REJECTED', '', 'DISCARDED', 1, now(), now(), now(), 0, '[]')
          returning id
        )
        insert into dead_letter_audit (operator, action, letter_id, count, reason)
        select 'support', 'DISCARD', id, 1, 'long since erased' from closed
        """
            .formatted(UUID.randomUUID(), UUID.randomUUID()));
    GivenErasures.reapply(service);
    assertThat(database.columnsWith("long since erased"))
        .contains("resend.reason", "dead_letter_audit.reason");

    database.execute(SqlFile.read(ErasureIT.class, "/db/migration/V610__erase_kept_reasons.sql"));
    GivenErasures.reapply(service);

    assertThat(database.columnsWith("long since erased")).isEmpty();
  }

  @Test
  void rejectsANullOrder() {
    String request = "{\"addresses\":[\"a@b.example\"],\"orders\":[null]}";

    assertThat(post("/erasures", request).expect(400).text()).contains("orders: must be");
  }

  private void erase() {
    post("/erasures", "{\"addresses\":[\"%s\"],\"orders\":[\"%s\"]}".formatted(address, order))
        .expect(200);
  }

  private void pay(UUID event, UUID order) {
    String json = OrderPaidRecords.json(event, order).replace(OrderPaidRecords.ADDRESS, address);
    records().value(order.toString(), json, "id.kabar.OrderPaid.v1");
  }

  /** Requests an email about the order, for another recipient than its customer. */
  private UUID request(UUID event, UUID email) {
    String fields =
        """
        {"emailId":"%s","kind":"receipt","key":"k","otherRecipient":true,"details":{"data":{"note":"%s"}},\
        """
            .formatted(email, address);
    String json = OrderPaidRecords.json(event, order).replace(OrderPaidRecords.ADDRESS, address);
    records().value(order.toString(), json.replace("{", fields), "id.kabar.EmailRequested.v1");
    return event;
  }

  private void awaitWaiting(UUID event) {
    eventually()
        .until(
            () -> one(Boolean.class, "select count(*) = 1 from inbox where event_id = ?", event));
  }

  private void assertNotMailed() {
    eventually().until(() -> stateOf(event), List.of("ERASED", "SENT")::contains);
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  private UUID paidBy(String address, int response) {
    PROVIDER.answers(response);
    UUID event = UUID.randomUUID();
    UUID order = UUID.randomUUID();
    records()
        .value(
            order.toString(),
            OrderPaidRecords.json(event, order).replace(OrderPaidRecords.ADDRESS, address),
            "id.kabar.OrderPaid.v1");
    return event;
  }

  @Test
  void readerCannotEraseOrSeeAFullAddress() {
    ServiceClient tamu = anonymous().with("Authorization", "Basic dGFtdTpsb29r"); // tamu:look
    String deadLetter = "/dead-letters/" + idOf(rejected());
    assertThat(tamu.get(deadLetter).toString()).contains("s***@");
    for (Response rejection :
        List.of(
            tamu.call("GET", deadLetter + "?full=true", null),
            tamu.call("POST", "/erasures/export", "{}"),
            tamu.call("POST", "/provider/pause", "{\"reason\":\"x\"}"),
            tamu.call("POST", "/erasures", "{\"addresses\":[\"a@b\"]}"))) {
      assertThat(rejection.status()).isEqualTo(403);
      assertThat(rejection.text()).contains("problems/read-only");
    }
  }
}
