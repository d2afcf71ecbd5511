package id.kabar.notification.sending.state;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.sending.state.SendingStateMachine.Manual;
import id.kabar.notification.sending.state.SendingStateMachine.Outage;
import id.kabar.notification.sending.state.SendingStateMachine.Suspension;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Stores the {@link SendingStateMachine} of all instances in the single row of {@code provider}.
 */
@Component
class ProviderTable {

  /**
   * All instances wait for this row's lock, so the database ends the transaction of an instance
   * that freezes while holding it.
   */
  private static final String IDLE_TIMEOUT =
      "set_config('idle_in_transaction_session_timeout', '5s', true)";

  private static final String READ = "select *, now() from provider";

  /** A select would take a weaker table lock than the write, and could deadlock with DDL. */
  private static final String LOCK =
      "update provider set manual = manual returning *, now(), " + IDLE_TIMEOUT;

  private static final String WRITE =
      """
      update provider
      set manual = :manual, manual_since = :manualSince, manual_by = :manualBy, manual_reason = :manualReason,
          outage_since = :outageSince, last_failure = :lastFailure, throttled_until = :throttledUntil,
          shut_until = :nextProbeAt, untried_probe_at = :untriedProbeAt, forced_retry_at = :accountPauseEnd,
          refusal = :refusal, quota = :quota, failures_in_doubt = :failuresInDoubt
      """;

  /** Unused time is not made up for. */
  private static final String RESERVE_CALL_TIME =
      """
      update provider
      set next_call_at =
          case when pause_is_running(next_call_at, clock_timestamp())
               then next_call_at
               else clock_timestamp()
          end + cast(:length as interval)
      returning
          greatest(
              0, extract(epoch from next_call_at - cast(:length as interval) - clock_timestamp()) * 1000)::bigint,
      """
          + IDLE_TIMEOUT;

  private static final String AUDIT =
      "insert into provider_audit (operator, manual, reason) values (?, ?, ?)";

  static final int MAX_COMMANDS = 20;

  private static final String COMMANDS =
      "select at, operator, manual, reason from provider_audit order by id desc limit "
          + MAX_COMMANDS;

  private final JdbcClient jdbc;
  private final TransactionOperations transaction;

  ProviderTable(JdbcClient jdbc, TransactionOperations transaction) {
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  SendingStateMachine read() {
    return jdbc.sql(READ).query((row, _) -> state(row)).single();
  }

  /** Applies one transition to the current state, under the row's lock. */
  void update(UnaryOperator<SendingStateMachine> transition) {
    SendingStateMachine seen = read();
    if (transition.apply(seen).equals(seen)) {
      return; // the calls that were in flight at a suspension must not queue for the lock
    }
    transaction.executeWithoutResult(
        _ -> write(transition.apply(jdbc.sql(LOCK).query((row, _) -> state(row)).single())));
  }

  /** A row that 0.1.0 last wrote may have a stale quota and last_failure, which are not read. */
  private static SendingStateMachine state(ResultSet row) throws SQLException {
    Instant outageSince = instant(row, "outage_since");
    Instant nextProbeAt = instant(row, "shut_until");
    return new SendingStateMachine(
        requireNonNull(instant(row, "now")),
        new Manual(
            ManualControl.valueOf(row.getString("manual")),
            requireNonNull(instant(row, "manual_since")),
            row.getString("manual_by"),
            row.getString("manual_reason")),
        outageSince == null ? null : new Outage(outageSince, row.getString("last_failure")),
        nextProbeAt == null
            ? null
            : new Suspension(
                nextProbeAt,
                instant(row, "untried_probe_at"),
                instant(row, "forced_retry_at"),
                row.getString("refusal"),
                row.getBoolean("quota"),
                row.getInt("failures_in_doubt")),
        instant(row, "throttled_until"));
  }

  private void write(SendingStateMachine state) {
    Outage outage = state.outage();
    Suspension suspension = state.suspension();
    jdbc.sql(WRITE)
        .param("manual", state.manual().control().name())
        .param("manualSince", inUtc(state.manual().since()))
        .param("manualBy", state.manual().by())
        .param("manualReason", state.manual().reason())
        .param("outageSince", outage == null ? null : inUtc(outage.since()))
        .param("lastFailure", outage == null ? null : outage.lastFailure())
        .param("throttledUntil", inUtc(state.throttledUntil()))
        .param("nextProbeAt", suspension == null ? null : inUtc(suspension.nextProbeAt()))
        .param("untriedProbeAt", suspension == null ? null : inUtc(suspension.untriedProbeAt()))
        .param("accountPauseEnd", suspension == null ? null : inUtc(suspension.accountPauseEnd()))
        .param("refusal", suspension == null ? null : suspension.refusal())
        .param("quota", suspension != null && suspension.quota())
        .param("failuresInDoubt", suspension == null ? 0 : suspension.failuresInDoubt())
        .update();
  }

  private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
    OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
    return time == null ? null : time.toInstant();
  }

  private static @Nullable OffsetDateTime inUtc(@Nullable Instant time) {
    return time == null ? null : time.atOffset(ZoneOffset.UTC);
  }

  /** Reserves the next period of the shared call schedule; returns the time until it starts. */
  Duration reserveCallTime(Duration length) {
    return jdbc.sql(RESERVE_CALL_TIME)
        .param("length", length.toString())
        .query((row, _) -> Duration.ofMillis(row.getLong(1)))
        .single();
  }

  void command(ManualControl manual, String operator, String reason) {
    transaction.executeWithoutResult(
        _ -> {
          update(state -> state.command(manual, operator, reason));
          jdbc.sql(AUDIT).params(operator, manual.name(), reason).update();
        });
  }

  /** Runs the action only if sending is paused, and returns whether. Nobody resumes meanwhile. */
  boolean whilePaused(Runnable action) {
    return transaction.execute(
        _ -> {
          SendingStateMachine locked = jdbc.sql(LOCK).query((row, _) -> state(row)).single();
          boolean paused = locked.manual().control() == ManualControl.PAUSED;
          if (paused) {
            action.run();
          }
          return paused;
        });
  }

  /** The latest commands, newest first. */
  List<ProviderCommand> commands() {
    return jdbc.sql(COMMANDS).query(ProviderCommand.class).list();
  }
}
