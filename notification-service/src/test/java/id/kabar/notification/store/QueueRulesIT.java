package id.kabar.notification.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.restore.KeyWindows;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SQL functions that define one rule each. */
@Tag("slow")
@Tag("sql")
class QueueRulesIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ends in | lifetime | live
                    | 30 s     | false
          -1 ms     | 30 s     | false
          0 s       | 30 s     | true
          120 s     | 30 s     | true
          121 s     | 30 s     | false
          10 min    | 5 min    | true
          601 s     | 5 min    | false
          """)
  void claimIsLiveUntilItEndsUnlessTheClockWasSetBack(
      String endsIn, String lifetime, boolean live) {
    assertThat(
            evaluate(
                "claim_is_live(now() + cast(? as interval), cast(? as interval))",
                endsIn,
                lifetime))
        .isEqualTo(live);
  }

  /** With a backlog, the function looks up every dead letter. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2_000})
  void openDeadLettersHaveTheNextActorsOfTheirStatus(int backlog) {
    store.empty();
    store.run(
        """
        create temp table cases as
        select gen_random_uuid() as event, gen_random_uuid() as its_order, *
        from unnest('{BOUNCED, NOT_SENT_BY_PROVIDER, REJECTED, PROVIDER_UNAVAILABLE}'::text[]) cause,
             unnest('{OPEN, REPLAYED, DISCARDED}'::text[]) state,
             unnest('{pruned, SENT, UNSENT, ERASED}'::text[]) ledger,
             unnest('{0, 5}'::integer[]) redrives,
             unnest('{nothing, queued, resent, resent under another order, receipt resent}'::text[]) since;
        insert into dead_letter (reference, event_id, order_id, cause, detail, state, attempts, redrives, first_failed_at, last_failed_at, headers)
        select event::text, event, its_order, cause, '', state, 1, redrives, now(), now(), '[]'::json from cases
        union all -- unreadable records
        select its_order::text, null, its_order, 'POISON', '', state, 1, 0, now(), now(), '[]' from cases where cause = 'REJECTED'
        union all -- more than the exceptions
        select n::text, gen_random_uuid(), null, 'BOUNCED', '', 'OPEN', 1, 0, now(), now(), '[]' from generate_series(1, 2500) n;
        insert into processed_event (event_id, order_id, state, attempts, provider_message_id, sent_at, closed_at)
        select event, its_order, ledger, 1, '', case when ledger = 'SENT' then now() end, case when ledger = 'ERASED' then now() end
        from cases where ledger <> 'pruned';
        insert into resend (event_id, order_id, original_id, operator, reason, recipient)
        select gen_random_uuid(), case when since like '%%another order' then gen_random_uuid() else its_order end,
               case when since <> 'receipt resent' then event end, '', '', ''
        from cases where since like '%%resent%%';
        insert into inbox (event_id, order_id, since, due_at, payload, headers)
        select event, event, now(), now(), '', '[]'
        from (select event from cases where since = 'queued' union all select gen_random_uuid() from generate_series(1, %d)) queued;
        drop table cases
        """
            .formatted(backlog));
    String rules = "(3, 5, '1 min', '1 hour', '{}')";

    List<String> actors =
        store.texts(
            "select (next_actor, resent, id)::text from open_dead_letter_actors%s order by id"
                .formatted(rules));

    assertThat(actors)
        .hasSize(2_700)
        .isEqualTo(
            store.texts(
                """
                select (next_actor, (refusal = 'ALREADY_RESENT') is true, id)::text
                from dead_letter_status%s where state = 'OPEN' order by id
                """
                    .formatted(rules)));
  }

  /** Keys last 24 hours, and a claim 15 seconds. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # attempt through | ago      | valid
          http@shop.example | 23:59:44 | true
          http@shop.example | 23:59:45 | false
          http@shop.example |          | false
          http@old.example  | 1 s      | false
          http              | 1 s      | false
          smtp              | 1 s      | false
          smtp              | -1 hour  | false
          # version 0.1.0 recorded no provider
                            | 23 hours | true
          """)
  void keyIsValidAtTheSameProviderIfItOutlastsTheClaim(String provider, String ago, boolean valid) {
    EmailProvider api = mock();
    when(api.idempotencyScope()).thenReturn("shop.example");
    var http = new SelectedProvider("http", api, Duration.ZERO, Duration.ofHours(24));
    var smtp = new SelectedProvider("smtp", api, Duration.ZERO, Duration.ZERO);
    EmailProviders providers = mock();
    when(providers.primary()).thenReturn(http);
    when(providers.all()).thenReturn(List.of(http, smtp));
    when(providers.claimLifetime()).thenReturn(Duration.ofSeconds(15));

    assertThat(
            evaluate(
                "idempotency_key_is_valid(now() - cast(? as interval), ?, cast(? as json))",
                ago,
                provider,
                KeyWindows.of(providers)))
        .isEqualTo(valid);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # state  | cause                | redrives | awaits one of three
          OPEN     | PROVIDER_UNAVAILABLE | 2        | true
          OPEN     | PROVIDER_UNAVAILABLE | 3        | false
          OPEN     | REJECTED             | 0        | false
          REPLAYED | PROVIDER_UNAVAILABLE | 0        | false
          """)
  void onlyOpenDeadLettersOfAnOutageAwaitARedrive(
      String state, String cause, int redrives, boolean awaits) {
    assertThat(evaluate("awaits_redrive(?, ?, ?, 3)", state, cause, redrives)).isEqualTo(awaits);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # verified on | stored | seen | status
          this          | 5      | 5    | VERIFIED
          this          | 4      | 5    | UNVERIFIED
          another       | 5      | 5    | UNVERIFIED
                        | 5      | 0    | RECONCILIATION_OFF
                        | 4      | 5    | UNVERIFIED
          """)
  void ledgerIsVerifiedOnThisServerAndAdvancesOnlyThen(
      String server, long stored, long seen, String status) {
    store.run(
        "update ledger_checkpoint set server = replace(?, 'this', ledger_server()), position = ?",
        server,
        stored);

    assertThat(evaluate("ledger_status(server, position, ?) from ledger_checkpoint", seen))
        .isEqualTo(status);
    assertThat(evaluate("advance_checkpoint(?, 'smtp') is not null", seen))
        .isEqualTo(status.equals("VERIFIED"));
  }

  @ParameterizedTest
  @CsvSource({"true, OPEN second", "false, DISCARDED first"})
  void furtherFailureReopensTheOneDeadLetterOnlyOnRequest(boolean reopen, String expected) {
    String open =
        "open_dead_letter('00000000-0000-0000-0000-000000000001', null, 'REJECTED', ?, 1, now(), now(), ?) is not null";
    store.empty();
    assertThat(evaluate(open, "first", reopen)).isEqualTo(true);
    store.run("update dead_letter set state = 'DISCARDED', settled_at = now()");

    assertThat(evaluate(open, "second", reopen)).isEqualTo(reopen);
    assertThat(store.texts("select state || ' ' || detail from dead_letter"))
        .containsExactly(expected);
  }

  private static Object evaluate(String expression, Object... parameters) {
    return store.jdbc.sql("select " + expression).params(parameters).query().singleValue();
  }
}
