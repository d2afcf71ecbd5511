package id.kabar.notification.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The status that follows from what is stored about an email, and how its history shows it. */
@Tag("slow")
@Tag("sql")
class EmailStatusIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private static final DeadLetterQueries deadLetters = store.create(DeadLetterQueries.class);
  private static final HistoryQueries queries = new HistoryQueries(store.jdbc, deadLetters);

  /** Also the id of its order. */
  private final UUID email = UUID.randomUUID();

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ledger,  inbox, dead letter,                    report,    status,      history,     next actor
          ,        true,  ,                               ,          QUEUED,      WAITING,     KABAR
          SENDING, true,  ,                               ,          QUEUED,      SENDING,     KABAR
          UNSENT,  true,  ,                               ,          QUEUED,      WAITING,     KABAR
          UNSENT,  true,  REPLAYED REJECTED,              ,          QUEUED,      WAITING,     KABAR
          UNSENT,  false, REPLAYED REJECTED,              ,          DEAD_LETTER, WAITING,     KABAR
          UNSENT,  false, OPEN REJECTED,                  ,          DEAD_LETTER, DEAD_LETTER, PERSON
          UNSENT,  false, OPEN PROVIDER_UNAVAILABLE,      ,          DEAD_LETTER, DEAD_LETTER, KABAR
          UNSENT,  true,  OPEN REJECTED,                  ,          QUEUED,      WAITING,     KABAR
          ERASED,  false, OPEN REJECTED,                  ,          ERASED,      ERASED,      NOBODY
          UNSENT,  false, DISCARDED REJECTED,             ,          DISCARDED,   DISCARDED,   NOBODY
          UNSENT,  false, ,                               ,          ,            PRUNED,      NOBODY
          ERASED,  false, RESOLVED REJECTED,              ,          ERASED,      ERASED,      NOBODY
          SENT,    false, ,                               ,          SENT,        SENT,        NOBODY
          SENT,    false, OPEN REJECTED,                  ,          SENT,        SENT,        NOBODY
          SENT,    false, ,                               DELIVERED, SENT,        DELIVERED,   NOBODY
          SENT,    false, OPEN BOUNCED,                   BOUNCED,   SENT,        BOUNCED,     PERSON
          SENT,    false, DISCARDED BOUNCED,              BOUNCED,   SENT,        BOUNCED,     NOBODY
          SENT,    false, OPEN NOT_SENT_BY_PROVIDER,      FAILED,    DEAD_LETTER, DEAD_LETTER, PERSON
          SENT,    false, DISCARDED NOT_SENT_BY_PROVIDER, FAILED,    DISCARDED,   DISCARDED,   NOBODY
          SENT,    false, RESOLVED NOT_SENT_BY_PROVIDER,  FAILED,    SENT,        DISCARDED,   NOBODY
          ,        false, OPEN BOUNCED,                   ,          DEAD_LETTER, BOUNCED,     PERSON
          ,        false, RESOLVED REJECTED,              ,          SENT,        PRUNED,      NOBODY
          """)
  void reconciliationAndTheHistoryShareOneStatus(
      @Nullable String ledger,
      boolean inbox,
      @Nullable String deadLetter,
      @Nullable String report,
      StoredEmail.@Nullable Status status,
      EmailState history,
      NextActor nextActor) {
    long needingPerson = deadLetters.countNeedingPerson();
    given(ledger, inbox, deadLetter, report);

    OrderRecords records = queries.of(email, List.of());

    assertThat(records.emails()).extracting(StoredEmail::status).containsExactly(status);
    assertThat(statuses().facts(OrderActivity.NONE, records, Map.of()))
        .extracting(each -> each.progress().state(), EmailFacts::nextActor)
        .containsExactly(tuple(history, nextActor));
    assertThat(deadLetters.countNeedingPerson() - needingPerson)
        .isEqualTo(nextActor == NextActor.PERSON ? 1 : 0);
    assertThat(
            store
                .jdbc
                .sql("select status from expected_event_status(?)")
                .param(email)
                .query(StoredEmail.Status.class)
                .list())
        .containsExactly(status);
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

  private void given(
      @Nullable String ledger,
      boolean inbox,
      @Nullable String deadLetter,
      @Nullable String report) {
    store
        .jdbc
        .sql(
            """
            insert into processed_event
                (event_id, order_id, type, state, attempts, owner, claim_expires_at, provider_message_id, sent_at, closed_at)
            select :id, :id, 'type', state, 1,
                   case state when 'SENDING' then 'owner' end, case state when 'SENDING' then now() end,
                   case state when 'SENT' then 'message' end, case state when 'SENT' then now() end,
                   case state when 'ERASED' then now() end
            from cast(:ledger as text) state
            where state is not null;

            insert into inbox (event_id, order_id, since, due_at, payload, headers)
            select :id, :id, now(), now(), '', '[]'
            where :inbox;

            insert into dead_letter
                (reference, event_id, order_id, state, cause, detail, attempts, first_failed_at, last_failed_at, headers)
            select :id, :id, :id, split_part(given, ' ', 1), split_part(given, ' ', 2), '', 1, now(), now(), '[]'
            from cast(:deadLetter as text) given
            where given is not null;

            insert into delivery_report (id, message_id, kind, at, event_id)
            select :id, 'message', kind, now(), :id
            from cast(:report as text) kind
            where kind is not null
            """)
        .param("id", email)
        .param("ledger", ledger)
        .param("inbox", inbox)
        .param("deadLetter", deadLetter)
        .param("report", report)
        .update();
  }

  private static EmailStatuses statuses() {
    SendingState sending = mock();
    SendingStatus active = mock();
    when(sending.refresh()).thenReturn(active);
    return new EmailStatuses(sending, mock(), GivenSettings.notification(), Clock.systemUTC());
  }
}
