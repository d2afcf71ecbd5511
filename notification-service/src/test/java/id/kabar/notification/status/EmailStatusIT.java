package id.kabar.notification.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.operations.support.list.GivenList;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;

/** Checks the table in docs/reference/email-states.md against the database and the code. */
@Tag("slow")
@Tag("sql")
class EmailStatusIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private static final DeadLetterQueries deadLetters = store.create(DeadLetterQueries.class);
  private static final HistoryQueries queries = new HistoryQueries(store.jdbc, deadLetters);
  private static final EmailStatuses statuses = statuses(null);
  private static final GivenList list = new GivenList(store, new Situations(queries, statuses));

  /** Also the id of its order. */
  private final UUID email = UUID.randomUUID();

  /** A row of the table. An empty cell is an empty string. */
  record Row(
      String name,
      String inbox,
      String ledger,
      String deadLetter,
      String others,
      String status,
      EmailState state,
      Situation situation,
      NextActor nextActor,
      String outcome) {

    static Row of(List<String> cells) {
      return new Row(
          cells.get(0),
          cells.get(1),
          cells.get(2),
          cells.get(3),
          cells.get(4),
          cells.get(5),
          EmailState.valueOf(cells.get(6)),
          Situation.valueOf(cells.get(7)),
          NextActor.valueOf(cells.get(8)),
          cells.get(9));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  @AfterEach
  void removeEmail() {
    store.empty();
    store.run("delete from expected_event; delete from resend; delete from delivery_report");
  }

  @ParameterizedTest
  @MethodSource("rows")
  void storedRowsHaveTheDocumentedStates(Row row) throws IOException {
    given(row);

    OrderActivity activity = queries.withUnlistedEvents(email, OrderActivity.NONE);
    OrderRecords records = queries.of(email, activity.events());

    assertThat(statusInBalance()).as("status in the balance").isEqualTo(row.status());
    assertThat(records.emails())
        .as("status in the history")
        .filteredOn(each -> each.eventId().equals(email))
        .allSatisfy(
            each -> assertThat(Objects.toString(each.status(), "")).isEqualTo(row.status()));
    assertThat(statuses.facts(activity, records, Map.of()))
        .as("history")
        .filteredOn(each -> email.equals(each.id()))
        .extracting(each -> each.progress().state(), EmailFacts::situation, EmailFacts::nextActor)
        .containsExactly(tuple(row.state(), row.situation(), row.nextActor()));
    assertThat(list.situationsOf(email, row.state(), null))
        .as("list by state")
        .containsExactly(row.situation());
    assertThat(list.situationsOf(email, null, row.nextActor()))
        .as("list by next actor")
        .containsExactly(row.situation());
    assertThat(deadLetters.countNeedingPerson())
        .isEqualTo(row.nextActor() == NextActor.PERSON ? 1 : 0);
    boolean resendWaits = row.others().contains("resend");
    boolean received = !(row.inbox() + row.deadLetter()).isEmpty();
    assertThat(store.inbox.pending().emails())
        .as("pending")
        .isEqualTo(resendWaits || (received && row.nextActor() == NextActor.KABAR) ? 1 : 0);
    assertThat(outcome()).as("outcome").isEqualTo(row.outcome());
  }

  @Test
  void deadLetterOfAnOutageWaitsForTheProvider() {
    NewEmail receipt = GivenStore.receipt();
    store.enqueue(receipt);
    store.deadLetter(store.claimOnly(receipt), Cause.PROVIDER_UNAVAILABLE);
    OrderRecords records = queries.ofEmails(List.of(GivenStore.id(receipt)));

    assertThat(statuses(SuspensionReason.OUTAGE).facts(OrderActivity.NONE, records, Map.of()))
        .extracting(each -> each.progress().delay())
        .containsExactly(Delay.OUTAGE);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void chartCountsAnEmailAsTheListShowsIt(Row row) {
    given(row);
    store.run(
        """
        update processed_event set received_at = '2026-12-01T00:00Z';
        update dead_letter set email_received_at = '2026-12-01T00:00Z'
        """);

    assertThat(list.countsOn(LocalDate.of(2026, 11, 30))).containsExactly(0L, 0L);
    assertThat(list.countsOn(LocalDate.of(2026, 12, 1)))
        .isEqualTo(
            switch (row.situation()) {
              case SENT, DELIVERED, ARRIVED, COMPLAINED -> List.of(1L, 0L);
              case WAITING, ERASED, PRUNED -> List.of(0L, 0L);
              default -> List.of(0L, 1L);
            });
  }

  @Test
  void tableHasEveryStateSituationAndNextActor() throws IOException {
    assertThat(rows()).extracting(Row::state).contains(EmailState.values());
    assertThat(rows()).extracting(Row::situation).contains(Situation.values());
    assertThat(rows()).extracting(Row::nextActor).contains(NextActor.values());
  }

  @Test
  void tableHasEveryStatus() throws IOException, ClassNotFoundException {
    assertThat(rows())
        .extracting(Row::status)
        .containsAll(namesOf(StoredEmail.Status.class))
        .containsAll(
            namesOf(Class.forName("id.kabar.notification.recovery.reconciliation.EventStatus")));
  }

  /** Outcomes have no enum, so this reads the shop's reference and the function's literals. */
  @Test
  void tableHasEveryOutcome() throws IOException {
    String function = store.texts("select pg_get_functiondef('email_outcome'::regproc)").getFirst();

    assertThat(rows())
        .extracting(Row::outcome)
        .containsAll(table("shop-outbox.md", "The row's outcome").map(List::getFirst).toList())
        .containsAll(
            Pattern.compile("'([a-z_]+)'")
                .matcher(function)
                .results()
                .map(literal -> literal.group(1))
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  void sqlAndJavaAgreeOnReportedFailures(Cause cause) {
    assertThat(
            store
                .jdbc
                .sql("select is_reported_failure(?)")
                .param(cause.name())
                .query(Boolean.class)
                .single())
        .isEqualTo(cause.isReported());
  }

  static List<Row> rows() throws IOException {
    return table("email-states.md", "The email").map(Row::of).toList();
  }

  private static Stream<List<String>> table(String page, String firstHeading) throws IOException {
    return Files.readAllLines(Path.of("../docs/reference", page)).stream()
        .dropWhile(line -> !line.startsWith("| " + firstHeading + " |"))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(
            line ->
                Stream.of(line.replace("`", "").split("\\|", -1))
                    .skip(1)
                    .map(String::strip)
                    .toList());
  }

  private static List<String> namesOf(Class<?> vocabulary) {
    return Stream.of(requireNonNull(vocabulary.getEnumConstants())).map(Object::toString).toList();
  }

  private void given(Row row) {
    store
        .jdbc
        .sql(
            """
            insert into processed_event
                (event_id, order_id, type, state, attempts, owner, claim_expires_at, provider_message_id, sent_at, closed_at,
                 unknown_since, confirmed_by)
            select :id, :id, 'type', state, 1,
                   case state when 'SENDING' then 'owner' end, case state when 'SENDING' then now() end,
                   case state when 'SENT' then 'message' end, case state when 'SENT' then now() end,
                   case state when 'ERASED' then now() end,
                   case when :ledger ~ 'unknown_since' then now() end, case when :ledger ~ 'confirmed_by' then 'operator' end
            from split_part(:ledger, ' ', 1) state
            where state <> '';

            insert into inbox (event_id, order_id, type, since, due_at, payload, headers)
            select :id, :id, 'type', now(), now() + interval '1 minute', '', '[]'
            where :inbox = 'yes';

            insert into dead_letter
                (reference, event_id, order_id, state, cause, reason, detail, expired_at, settled_at,
                 attempts, first_failed_at, last_failed_at, headers)
            select :id, :id, :id, word[1], word[2], substring(word[3] from '^[A-Z_]+$'), split_part(:deadLetter, '"', 2),
                   case word[3] when 'expired_at' then now() end, case when word[1] in ('RESOLVED', 'DISCARDED') then now() end,
                   1, case :ledger when '' then now() - interval '10 years' else now() end, now(), '[]'
            from string_to_array(:deadLetter, ' ') word
            where :deadLetter <> '';

            insert into delivery_report (id, message_id, kind, at, event_id)
            select :id, 'message', kind[1], now(), :id
            from regexp_matches(:others, 'delivery_report ([A-Z]+)') kind;

            insert into expected_event (event_id, order_id, occurred_at, type, status)
            select :id, :id, now(), 'type', status[1]
            from regexp_matches(:others, 'expected_event ([A-Z]+)') status;

            with resent as (
                insert into resend (event_id, order_id, original_id, operator, reason, recipient)
                select gen_random_uuid(), :id, :id, 'operator', '', ''
                where :others ~ 'resend'
                returning event_id)
            insert into inbox (event_id, order_id, type, since, due_at, payload, headers)
            select event_id, :id, 'type', now(), now(), '', '[]'
            from resent
            """)
        .param("id", email)
        .param("ledger", row.ledger())
        .param("inbox", row.inbox())
        .param("deadLetter", row.deadLetter())
        .param("others", row.others())
        .update();
  }

  private String statusInBalance() {
    return text(
        """
        select coalesce((select status from expected_event_status(:id)),
                        (select status from expected_event where event_id = :id), '')
        """);
  }

  private String outcome() throws IOException {
    store.statements.update(
        new ClassPathResource("id/kabar/notification/recovery/reconciliation/note-attention.sql")
            .getContentAsString(UTF_8),
        store.component(DeadLetterRules.class).parameters());
    return text(
        """
        select concat((select outcome from email_outcome(:id)),
                      (select 'attention' from attention_outcome where event_id = :id))
        """);
  }

  private String text(String sql) {
    return store.jdbc.sql(sql).param("id", email).query(String.class).single();
  }

  private static EmailStatuses statuses(SuspensionReason reason) {
    SendingState sending = mock();
    SendingStatus status = mock();
    when(status.reason()).thenReturn(reason);
    when(sending.refresh()).thenReturn(status);
    return new EmailStatuses(sending, mock(), GivenSettings.notification(), Clock.systemUTC());
  }
}
