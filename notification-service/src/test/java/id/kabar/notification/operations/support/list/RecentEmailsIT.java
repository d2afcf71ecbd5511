package id.kabar.notification.operations.support.list;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.status.EmailState;
import id.kabar.serviceclient.ServiceClient.Response;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The list of emails. Each test stores its emails in a past hour that no other test uses. */
@Tag("slow")
@Tag("sql")
class RecentEmailsIT extends RunningService {

  private final Instant hour =
      Instant.now().minus(9, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);

  private final String period = "since=" + hour + "&until=" + hour.plusSeconds(3600);

  private final UUID order = ORDERS.paid();
  private int stored;

  @AfterEach
  void removeEmails() {
    for (String table :
        List.of("inbox", "dead_letter", "resend", "expected_event", "processed_event")) {
      jdbc.sql("delete from " + table + " where order_id = ?").param(order).update();
    }
    ORDERS.directory().reset();
  }

  @Test
  void sentEmailAppearsWithItsOrderAndMaskedRecipient() {
    UUID event = UUID.randomUUID();
    records().paid(event, order);
    awaitSent(event);

    JsonNode page = anonymous().as("agent", "secret").get("/emails");

    assertThat(page.get("emails").valueStream().filter(row -> id(row).equals(event)))
        .singleElement()
        .asString()
        .contains("\"receipt\"", "INV/" + order, "s***@pelanggan.example", "\"SENT\"");
    assertThat(page.toString()).doesNotContain(OrderPaidRecords.ADDRESS);
    assertThat(page.get("kinds").toString()).contains("receipt", "refund");
  }

  @Test
  void eachEmailIsListedOnceAndUnderItsOwnState() {
    Map<UUID, EmailState> emails = new LinkedHashMap<>();
    emails.put(waiting(email(null, null, null), false), EmailState.WAITING);
    emails.put(waiting(email("UNSENT", null, null), false), EmailState.WAITING);
    emails.put(waiting(email("UNSENT", "REPLAYED REJECTED", null), true), EmailState.WAITING);
    emails.put(expected("UNPUBLISHED"), EmailState.WAITING);
    emails.put(expected("MISSING"), EmailState.MISSING);
    emails.put(waiting(email("SENDING", null, null), false), EmailState.SENDING);
    emails.put(email("SENT", null, null), EmailState.SENT);
    emails.put(email("SENT", "RESOLVED REJECTED", "DELAYED"), EmailState.SENT);
    emails.put(email("SENT", null, "DELIVERED"), EmailState.DELIVERED);
    emails.put(email("SENT", "OPEN BOUNCED", "BOUNCED"), EmailState.BOUNCED);
    emails.put(email("SENT", "DISCARDED BOUNCED", "BOUNCED"), EmailState.BOUNCED);
    emails.put(email("SENT", null, "BOUNCED"), EmailState.BOUNCED);
    emails.put(email(null, "OPEN BOUNCED", null), EmailState.BOUNCED);
    emails.put(email("UNSENT", "OPEN REJECTED", null), EmailState.DEAD_LETTER);
    emails.put(email("SENT", "OPEN NOT_SENT_BY_PROVIDER", "FAILED"), EmailState.DEAD_LETTER);
    emails.put(email("UNSENT", "DISCARDED REJECTED", null), EmailState.DISCARDED);
    emails.put(email("SENT", "RESOLVED NOT_SENT_BY_PROVIDER", "FAILED"), EmailState.DISCARDED);
    emails.put(email("SENT", null, "FAILED"), EmailState.DISCARDED);
    emails.put(email("ERASED", "RESOLVED REJECTED", null), EmailState.ERASED);
    emails.put(email("UNSENT", null, null), EmailState.PRUNED);
    List<UUID> newestFirst = List.copyOf(emails.keySet()).reversed();

    assertThat(all("limit=7")).isEqualTo(newestFirst);
    for (EmailState state : EmailState.values()) {
      assertThat(all("state=" + state))
          .as("%s", state)
          .isEqualTo(newestFirst.stream().filter(id -> emails.get(id) == state).toList());
    }
    JsonNode rows = page("").get("emails");
    for (NextActor actor : NextActor.values()) {
      assertThat(all("nextActor=" + actor))
          .as("%s", actor)
          .isNotEmpty()
          .isEqualTo(
              rows.valueStream()
                  .filter(row -> row.get("nextActor").asString().equals(actor.name()))
                  .map(RecentEmailsIT::id)
                  .toList());
    }
  }

  @Test
  void emailKeepsItsPlaceWhenItsStateChanges() {
    UUID event = waiting(email(null, null, null), false);
    JsonNode before = page("").at("/emails/0/at");

    one(Boolean.class, "select add_waiting_to_ledger(?)", event);
    one(Boolean.class, "select withdraw_email(?, 'REJECTED', '', true)", event);

    assertThat(page("state=dead-letter").at("/emails/0/at")).isEqualTo(before);
    assertThat(all("")).containsExactly(event);
  }

  @Test
  void pagesSplitABatchThatArrivedAtOneTime() {
    sentAtOnce(45);

    assertThat(all("limit=20")).hasSize(45).doesNotHaveDuplicates();
  }

  @Test
  void rareStateIsReachedThroughShortPages() {
    UUID delivered = email("SENT", null, "DELIVERED");
    sentAtOnce(Candidates.MAX_EXAMINED);

    JsonNode first = page("state=DELIVERED");

    assertThat(first.get("emails")).isEmpty();
    assertThat(first.get("note").asString()).contains("next page continues");
    assertThat(all("state=DELIVERED")).containsExactly(delivered);
  }

  @Test
  void kindAndPeriodSelect() {
    UUID ofFirstRelease = email("SENT", null, null); // it has no type
    GivenRequestedEmail request = GivenRequestedEmail.standalone("sku-1");
    ORDERS.requested(request);
    UUID requested = email("SENT", null, null);
    jdbc.sql("update processed_event set type = ?, event_id = ? where event_id = ?")
        .params(EventTypes.requestedType("low-stock"), request.eventId, requested)
        .update();

    assertThat(all("kind=receipt")).containsExactly(ofFirstRelease);
    assertThat(page("kind=low-stock").get("emails"))
        .singleElement()
        .asString()
        .contains("\"sku-1\"", "g***@toko.example");
    assertThat(
            get("/emails?since=" + hour.plusSeconds(1) + "&until=" + hour.plusSeconds(2))
                .get("emails"))
        .extracting(RecentEmailsIT::id)
        .containsExactly(ofFirstRelease);
  }

  @Test
  void attentionOmitsWhatIsSettledReplacedOrRetriedAutomatically() {
    long before = get("/emails/attention").get("emails").asLong();
    UUID bounced = email("SENT", "OPEN BOUNCED", "BOUNCED");
    UUID unknown = email("UNSENT", "OPEN OUTCOME_UNKNOWN", null);
    email("SENT", null, null);
    email("SENT", "DISCARDED BOUNCED", "BOUNCED");
    UUID retried = waiting(email("UNSENT", "REPLAYED REJECTED", null), true);
    resend(email("SENT", "OPEN BOUNCED", "BOUNCED"), email("SENT", null, null));
    UUID misspelt = email("UNSENT", "OPEN UNEXPECTED", null);
    jdbc.sql( // with a brand that exists, Kabar would retry it during the test
            "update dead_letter set reason = 'TEMPLATES_MISSING', payload = '{\"brand\": \"misspelt\"}' where event_id = ?")
        .param(misspelt)
        .update();
    ORDERS.rejected("INV/rejected");

    assertThat(all("attention=true")).containsExactly(misspelt, unknown, bounced);
    assertThat(all("nextActor=kabar")).contains(retried).doesNotContain(misspelt);
    assertThat(anonymous().as("agent", "secret").get("/emails/attention"))
        .hasToString("{\"emails\":" + (before + 3) + ",\"rejectedReports\":1,\"refused\":0}");
    assertThat(all("attention=true&state=BOUNCED")).containsExactly(bounced);
    assertThat(page("attention=true").get("rejectedReports"))
        .singleElement()
        .asString()
        .contains("INV/rejected", "told Kabar of a payment with missing or invalid details");
  }

  @Test
  void eventThatArrivedUnreadableNeedsAttention() {
    UUID event = expected("UNREAD");
    one(
        Long.class,
        "select open_dead_letter(null, ?, 'POISON', '', 1, now(), now(), false, reference => gen_random_uuid()::text, headers => json_build_array(array['ce_type', encode('id.kabar.OrderPaid.v1', 'base64')]))",
        order);

    assertThat(all("attention=true")).containsExactly(event);
    assertThat(all("nextActor=KABAR")).isEmpty();
  }

  @Test
  void unsentEmailThatWasResentIsDiscardedInsteadOfReplayed() {
    UUID failed = email("UNSENT", "OPEN REJECTED", null);
    resend(failed, email("SENT", null, null));

    assertThat(all("attention=true")).isEmpty();
    post("/dead-letters/" + idOf(failed) + "/replay", "{}").expect(409);
    assertThat(deadLetterOf(failed)).isEqualTo("DISCARDED REJECTED");
  }

  @Test
  void recipientIsTheAddressOfTheTimeUntilItIsErased() {
    UUID beforeCorrection = email("SENT", null, null);
    email("SENT", null, null);
    resend(beforeCorrection, email("SENT", null, null));
    waiting(email(null, null, null), false);
    ORDERS.directory().corrected(order, "right@new.example", hour.plusMillis(1500));

    assertThat(page("").get("emails").findValuesAsString("recipient"))
        .containsExactly(
            "r***@new.example", "o***@other.example", "r***@new.example", "s***@pelanggan.example");

    ORDERS.directory().erased(order);
    assertThat(page("").toString()).contains("INV/" + order).doesNotContain("@");
  }

  @Test
  void onlyAnEmailThatEndedAtTheOldAddressIsMarkedAsBeforeTheCorrection() {
    UUID sent = email("SENT", null, null);
    UUID attemptedAgain = email("UNSENT", "OPEN OUTCOME_UNKNOWN", null);
    update(attemptedAgain, "update processed_event set unknown_since = :at where event_id = :id");
    resend(UUID.randomUUID(), email("SENT", null, null));
    ORDERS.directory().corrected(order, "right@new.example", hour.plusMillis(3500));
    email("SENT", null, null);

    assertThat(page("").get("emails"))
        .filteredOn(row -> row.get("beforeCorrection").asBoolean())
        .extracting(RecentEmailsIT::id)
        .containsExactly(sent);
  }

  /** An older version did not record that the resend of a replay goes to its event's address. */
  @Test
  void listAndHistoryAgreeOnWhichEmailsEndedBeforeTheCorrection() {
    UUID original = email("SENT", null, null);
    UUID replay = UUID.nameUUIDFromBytes(("replay:" + original).getBytes(UTF_8));
    update(
        email("SENT", null, null),
        "update processed_event set event_id = :replay where event_id = :id",
        "replay",
        replay);
    resend(original, replay);
    ORDERS.directory().corrected(order, "right@new.example", Instant.now());
    ORDERS.showsCorrection(order, "right@new.example");

    assertThat(List.of(get("/orders/" + order), page("")))
        .allSatisfy(
            view ->
                assertThat(view.get("emails"))
                    .filteredOn(row -> row.get("beforeCorrection").asBoolean())
                    .extracting(RecentEmailsIT::id)
                    .containsExactly(replay));
  }

  @Test
  void listsEmailsWithANoteWhileOrderServiceIsUnavailable() {
    UUID bounced = email("SENT", "OPEN BOUNCED", "BOUNCED");
    ORDERS.directory().fails();

    assertThat(all("")).containsExactly(bounced);
    assertThat(page("").get("note").asString()).contains("recipients cannot be shown", "HTTP 503");
    Response search = operator().call("GET", "/search?q=INV", null);
    assertThat(search.status()).isEqualTo(503);
    assertThat(search.text()).contains("order-service-unavailable");
  }

  @Test
  void searchMasksRecipientsAndKnowsTheIdsOfResends() {
    UUID resend = email("SENT", null, null);

    for (String text : List.of("INV/" + order, resend.toString())) {
      assertThat(anonymous().as("agent", "secret").get("/search?q=" + text).get("matches"))
          .singleElement()
          .asString()
          .contains("INV/" + order, "s***@pelanggan.example");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/emails?state=lost, 'state: must be one of [WAITING'",
    "/emails?kind=reciept, 'use one of cancellation'",
    "/emails?since=yesterday, 'since: must be a time with its zone'",
    "/emails?since=2026-02-01T00:00:00Z&until=2026-01-01T00:00:00Z, swap",
    "/emails?after=1, 'after: must be the value of next'",
    "/emails?limit=101, 'limit: must be between 1 and 100'",
    "/emails?attention=maybe, 'attention: expected'",
    "/search?q=%20, 'q: must be an order number'"
  })
  void invalidParameterIsRejectedWithItsFix(String path, String detail) {
    Response response = operator().call("GET", path, null);

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.text()).contains(detail);
  }

  /** Stores an email one second after the previous one, with these rows in the three tables. */
  private UUID email(String ledger, String deadLetter, String report) {
    UUID event = UUID.randomUUID();
    stored++;
    update(
        event,
        """
        insert into processed_event (event_id, order_id, state, attempts, created_at, last_failed_at, owner,
                                     claim_expires_at, provider_message_id, sent_at, closed_at, type)
        select :id, :order, state, 1, :at, :at, case state when 'SENDING' then 'owner' end,
               case state when 'SENDING' then now() + interval '1 minute' end, case state when 'SENT' then 'message' end,
               case state when 'SENT' then :at end, case state when 'ERASED' then :at end,
               case when state <> 'SENT' then 'id.kabar.OrderPaid.v1' end
        from cast(:ledger as text) state
        where state is not null;

        insert into dead_letter (reference, event_id, order_id, state, cause, detail, attempts, first_failed_at,
                                 last_failed_at, headers, dead_letter_partition, dead_letter_offset)
        select :id, :id, :order, split_part(given, ' ', 1), split_part(given, ' ', 2), '', 1,
               case when cast(:ledger as text) is null then :at else now() end, now(), '[]', 0, 0
        from cast(:deadLetter as text) given
        where given is not null;

        insert into delivery_report (id, message_id, kind, at, event_id)
        select :id, 'message', kind, now(), :id from cast(:report as text) kind where kind is not null
        """,
        "ledger",
        ledger,
        "deadLetter",
        deadLetter,
        "report",
        report);
    return event;
  }

  private UUID waiting(UUID event, boolean replayed) {
    update(
        event,
        """
        insert into inbox (event_id, order_id, since, due_at, reported, payload, headers)
        values (:id, :order, case when :replayed then now() else :at end, now() + interval '1 minute', :replayed, '', '[]')
        """,
        "replayed",
        replayed);
    return event;
  }

  private UUID expected(String status) {
    UUID event = email(null, null, null);
    update(
        event,
        "insert into expected_event (event_id, order_id, type, occurred_at, status) values (:id, :order, 'id.kabar.OrderPaid.v1', :at, :status)",
        "status",
        status);
    return event;
  }

  private void resend(UUID original, UUID resend) {
    update(
        resend,
        "insert into resend (event_id, order_id, operator, reason, recipient, original_id) values (:id, :order, '', '', 'o***@other.example', :original)",
        "original",
        original);
  }

  private void sentAtOnce(int count) {
    stored++;
    update(
        order,
        """
        insert into processed_event (event_id, order_id, state, attempts, received_at, provider_message_id, sent_at)
        select gen_random_uuid(), :order, 'SENT', 1, :at, 'message', :at from generate_series(1, :count)
        """,
        "count",
        count);
  }

  private void update(UUID event, String sql, Object... namesAndValues) {
    var statement =
        jdbc.sql(sql)
            .param("id", event)
            .param("order", order)
            .param("at", hour.plusSeconds(stored).atOffset(ZoneOffset.UTC));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      statement = statement.param((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    statement.update();
  }

  private JsonNode page(String filter) {
    return get("/emails?" + period + "&" + filter);
  }

  private List<UUID> all(String filter) {
    List<UUID> ids = new ArrayList<>();
    String next = "";
    do {
      JsonNode page = page(filter + "&after=" + next);
      page.get("emails").forEach(row -> ids.add(id(row)));
      assertThat(page.get("next").stringValue(null)).isNotEqualTo(next);
      next = page.get("next").stringValue(null);
    } while (next != null);
    return ids;
  }

  private static UUID id(JsonNode row) {
    return UUID.fromString(row.get("id").asString());
  }
}
