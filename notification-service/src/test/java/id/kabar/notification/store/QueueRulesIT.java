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
