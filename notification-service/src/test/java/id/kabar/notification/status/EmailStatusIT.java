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

  @AfterEach
  void removeEmail() {
    store.empty();
    store.run("delete from expected_event; delete from resend; delete from delivery_report");
  }

  @ParameterizedTest
  @MethodSource("rows")
  void storedRowsHaveTheDocumentedStates(StateRow row) throws IOException {
    row.store(store.jdbc, email, email, "type");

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
  void chartCountsAnEmailAsTheListShowsIt(StateRow row) {
    row.store(store.jdbc, email, email, "type");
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
              case WAITING, PRUNED -> List.of(0L, 0L);
              case ERASED -> List.of(0L, row.state() == EmailState.ERASED ? 0L : 1L);
              default -> List.of(0L, 1L);
            });
  }

  @Test
  void tableHasEveryStateSituationAndNextActor() throws IOException {
    assertThat(rows()).extracting(StateRow::state).contains(EmailState.values());
    assertThat(rows()).extracting(StateRow::situation).contains(Situation.values());
    assertThat(rows()).extracting(StateRow::nextActor).contains(NextActor.values());
  }

  @Test
  void tableHasEveryStatus() throws IOException, ClassNotFoundException {
    assertThat(rows())
        .extracting(StateRow::status)
        .containsAll(namesOf(StoredEmail.Status.class))
        .containsAll(
            namesOf(Class.forName("id.kabar.notification.recovery.reconciliation.EventStatus")));
  }

  /** Outcomes have no enum, so this reads the shop's reference and the function's literals. */
  @Test
  void tableHasEveryOutcome() throws IOException {
    String function = store.texts("select pg_get_functiondef('email_outcome'::regproc)").getFirst();

    assertThat(rows())
        .extracting(StateRow::outcome)
        .containsAll(
            StateRow.table("shop-outbox.md", "The row's outcome").map(List::getFirst).toList())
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

  static List<StateRow> rows() throws IOException {
    return StateRow.all();
  }

  private static List<String> namesOf(Class<?> vocabulary) {
    return Stream.of(requireNonNull(vocabulary.getEnumConstants())).map(Object::toString).toList();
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
