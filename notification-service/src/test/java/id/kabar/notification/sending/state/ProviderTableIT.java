package id.kabar.notification.sending.state;

import static id.kabar.notification.sending.failure.GivenFailures.failure;
import static id.kabar.notification.sending.state.GivenSteps.DOWN;
import static id.kabar.notification.sending.state.GivenSteps.ORDINARY;
import static id.kabar.notification.sending.state.GivenSteps.PROBE;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.Scope;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionOperations;

/** The row that all instances share. */
@Tag("slow")
@Tag("sql")
class ProviderTableIT {

  private static final Database DATABASE = GivenStore.migratedDatabase();

  @AutoClose private Connection connection;
  private JdbcClient jdbc;
  private ProviderTable table;

  /** Each test is one transaction, so {@code now()} stands still and nothing remains. */
  @BeforeEach
  void begin() throws SQLException {
    connection = DATABASE.connect();
    connection.setAutoCommit(false);
    jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
    table = new ProviderTable(jdbc, TransactionOperations.withoutTransaction());
  }

  @Test
  void frozenInstanceHoldsTheRateLimitLockForSecondsOnly() {
    assertThat(table.reserveCallTime(Duration.ZERO)).isZero();

    assertThat(jdbc.sql("show idle_in_transaction_session_timeout").query(String.class).single())
        .isEqualTo("5s");
  }

  @Test
  void frozenInstanceHoldsTheLockOfATransitionForSecondsOnly() {
    table.update(state -> state.afterFailure(ORDINARY, DOWN, Duration.ofMinutes(1)));

    assertThat(jdbc.sql("show idle_in_transaction_session_timeout").query(String.class).single())
        .isEqualTo("5s");
  }

  @Test
  void transitionWithoutAnEffectTakesNoLock() {
    table.update(state -> state.afterSuccess(ORDINARY));

    String locked = "select pg_current_xact_id_if_assigned() is not null";
    assertThat(jdbc.sql(locked).query(Boolean.class).single()).isFalse();
  }

  /** The ends lie around both limits of {@code pause_is_running}. */
  @ParameterizedTest
  @EnumSource(ManualControl.class)
  void claimsArePermittedAsTheModeSays(ManualControl manual) {
    List<Integer> ends = Arrays.asList(null, -1, 0, 360, 361);
    for (Integer probe : ends) {
      for (Integer throttle : ends) {
        jdbc.sql(
                "update provider set manual = ?, shut_until = now() + ?::int * interval '1 s', throttled_until = now() + ?::int * interval '1 s'")
            .params(manual.name(), probe, throttle)
            .update();

        assertThat(table.read().status().mode())
            .as("next probe in %s s, throttled for %s s", probe, throttle)
            .hasToString(permittedMode());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "FORCED,    60, SUSPENDED, ACTIVE",
    "FORCED,    -1, ACTIVE,    ACTIVE",
    "AUTOMATIC, 60, SUSPENDED, SUSPENDED",
    "AUTOMATIC, -1, PROBING,   PROBING",
    "PAUSED,    60, SUSPENDED, SUSPENDED"
  })
  void onlyTheInstancesApplyAnAccountsPauseWhileSendingIsForced(
      ManualControl manual, int pauseSeconds, SendingMode mode, String permitted) {
    Failure rejected =
        failure(FailureReport.http(401, null, ""), FailureKind.ACCOUNT, Scope.ALL_EMAILS);
    table.command(manual, "ani", "test");
    table.update(state -> state.afterFailure(ORDINARY, rejected, Duration.ofSeconds(pauseSeconds)));

    assertThat(table.read().status().mode()).isEqualTo(mode);
    assertThat(permittedMode()).isEqualTo(permitted);
  }

  private String permittedMode() {
    return jdbc.sql(
            "select case when active then 'ACTIVE' when probe then 'PROBING' else 'SUSPENDED' end from provider_permission")
        .query(String.class)
        .single();
  }

  @ParameterizedTest
  @CsvSource({"0.5, 2", "0.01, 100"})
  void spacesCallsAtARateBelowOnePerSecond(String rate, int seconds) {
    var limit = new RateLimit(table, GivenSettings.email("rate-limit", rate));
    assertThat(limit.interval()).hasSeconds(seconds);
    assertThat(limit.slotsWithin(Duration.ofSeconds(1))).isOne();

    for (int call = 0; call < 3; call++) { // one email with its retries
      limit.reserve(1);
    }

    assertThat(
            jdbc.sql("select extract(epoch from next_call_at - now())::integer from provider")
                .query(Integer.class)
                .single())
        .isGreaterThanOrEqualTo(3 * seconds);
  }

  @Test
  void untriedEmailsProbeAtOnceUntilAHundredHaveFailed() {
    FailureReport denied = FailureReport.smtp(Stage.RECIPIENT, 554, "Relay access denied");
    assertThat(Stream.generate(() -> untriedWaitAfter(denied)).limit(100)).containsOnly("00:00:00");
    assertThat(untriedWaitAfter(denied)).isEqualTo("00:00:01");

    table.update(state -> state.afterSuccess(PROBE));

    assertThat(untriedWaitAfter(denied)).isEqualTo("00:00:00");
  }

  @Test
  void untriedEmailsWaitAfterAFailedLoginOrARequestedPause() {
    FailureReport forbidden = FailureReport.http(403, null, "");
    assertThat(untriedWaitAfter(forbidden)).isEqualTo("00:00:00");
    assertThat(untriedWaitAfter(FailureReport.smtp(Stage.LOGIN, 535, ""))).isEqualTo("never");
    assertThat(untriedWaitAfter(forbidden.withRetryAfter(Duration.ofMinutes(1))))
        .isEqualTo("never");
  }

  private String untriedWaitAfter(FailureReport report) {
    Failure failure = failure(report, FailureKind.ACCOUNT, Scope.ALL_EMAILS);
    table.update(state -> state.afterFailure(ORDINARY, failure, Duration.ofMinutes(1)));
    return jdbc.sql("select coalesce((untried_probe_at - now())::text, 'never') from provider")
        .query(String.class)
        .single();
  }
}
