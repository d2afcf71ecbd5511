package id.kabar.notification.sending.state;

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.Pauses;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The single row of the table {@code provider}, which holds the sending state of all instances. */
@Component
class ProviderTable {

  /** A row that 0.1.0 last wrote may have a stale quota and last_failure. */
  private static final String READ =
      """
      with flags as (
          select *,
                 pause_is_running(throttled_until) as is_throttled,
                 pause_is_running(shut_until) as is_suspended,
                 pause_is_running(forced_retry_at) as is_backing_off,
                 quota and shut_until is not null as quota_spent
          from provider
      ), state as (
          select *,
                 case when manual = 'FORCED' then case when is_backing_off then 'SUSPENDED' else 'ACTIVE' end
                      when manual = 'PAUSED' or is_throttled or is_suspended then 'SUSPENDED'
                      when shut_until is null then 'ACTIVE'
                      else 'PROBING'
                 end as mode
          from flags
      )
      select mode, refusal, quota_spent, manual, manual_by, manual_reason,
             case when mode = 'ACTIVE' then null
                  when manual = 'PAUSED' then 'MANUAL'
                  when refusal is not null then 'REFUSED'
                  when is_throttled or quota_spent then 'THROTTLED'
                  else 'OUTAGE'
             end as reason,
             case when manual = 'PAUSED' then manual_since when mode <> 'ACTIVE' then outage_since end as since,
             case when outage_since is not null then last_failure end as last_failure,
             (extract(epoch from now() - outage_since) * 1000)::bigint as outage,
             (extract(epoch from greatest(
                 now(),
                 case when is_throttled then throttled_until end,
                 case when is_suspended and quota_spent then shut_until end) - now()) * 1000)::bigint as throttled
      from state
      """;

  /** Here and below, a pause that ended long ago does not count toward the hold. */
  private static final String THROTTLE =
      """
      update provider
      set outage_since = case when shut_until is null and throttled_until < now() - interval '1 minute' then now()
                              else coalesce(outage_since, now()) end,
          last_failure = :failure,
          untried_probe_at = null,
          throttled_until = greatest(
              case when pause_is_running(throttled_until) then throttled_until end,
              now() + cast(:pause as interval))
      """;

  /**
   * In doubt, an untried email may probe at once. After 100 such failures in a row the account is
   * almost certainly at fault, and a backlog must not be tried at full speed.
   */
  private static final String NEXT_UNTRIED_PROBE =
      """
      greatest(now() + case when failures_in_doubt < 100 then interval '0' else interval '1 s' end,
               case when pause_is_running(throttled_until) then throttled_until end)
      """;

  private static final String SUSPEND =
      """
      update provider
      set outage_since = case when shut_until is null and throttled_until < now() - interval '1 minute' then now()
                              else coalesce(outage_since, now()) end,
          shut_until = now() + cast(:pause as interval),
          failures_in_doubt = failures_in_doubt + case when :inDoubt then 1 else 0 end,
          forced_retry_at = case when :account or :quota then now() + cast(:pause as interval) end,
          refusal = case when :account then :failure end,
          quota = :quota,
          last_failure = :failure,
      """
          + ("untried_probe_at = case when :inDoubt then " + NEXT_UNTRIED_PROBE + " end");

  /**
   * The probe's claim has overwritten shut_until. After an account or quota failure,
   * forced_retry_at still has the end of the pause, which only untried emails may precede.
   */
  private static final String RELEASE_PROBE =
      "update provider set shut_until = greatest(now(), forced_retry_at),"
          + (" untried_probe_at = case when forced_retry_at > now() then " + NEXT_UNTRIED_PROBE)
          + " end where shut_until is not null";

  private static final String END_PAUSE =
      "update provider set shut_until = now(), forced_retry_at = null where shut_until is not null";

  private static final String RESUME =
      """
      update provider
      set outage_since = null, shut_until = null, forced_retry_at = null, refusal = null, quota = false,
          last_failure = null, untried_probe_at = null, failures_in_doubt = 0
      where outage_since is not null
        and (:conclusive or shut_until is null)
        and pause_is_running(throttled_until) is not true
      """;

  /** Time under an operator's pause does not count toward the hold. */
  private static final String COMMAND =
      """
      with commanded as (
          update provider
          set manual = :manual, manual_since = now(), manual_by = :operator, manual_reason = :reason,
              forced_retry_at = null,
              outage_since = case when manual = 'PAUSED' and outage_since is not null then now() else outage_since end
      )
      insert into provider_audit (operator, manual, reason) values (:operator, :manual, :reason)
      """;

  /**
   * Unused time is not made up for. All instances wait for this row's lock, so the database ends
   * the transaction of an instance that freezes while holding it.
   */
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
          set_config('idle_in_transaction_session_timeout', '5s', true)
      """;

  private static final String COMMANDS =
      "select at, operator, manual, reason from provider_audit order by id desc limit 20";

  private final JdbcClient jdbc;

  ProviderTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  SendingStatus read() {
    return jdbc.sql(READ).query((row, _) -> status(row)).single();
  }

  private static SendingStatus status(ResultSet row) throws SQLException {
    String reason = row.getString("reason");
    OffsetDateTime since = row.getObject("since", OffsetDateTime.class);
    Long outage = row.getObject("outage", Long.class);
    return new SendingStatus(
        SendingMode.valueOf(row.getString("mode")),
        reason == null ? null : SuspensionReason.valueOf(reason),
        since == null ? null : since.toInstant(),
        row.getString("refusal"),
        row.getBoolean("quota_spent"),
        row.getString("last_failure"),
        outage == null ? null : Duration.ofMillis(outage),
        ManualControl.valueOf(row.getString("manual")),
        row.getString("manual_by"),
        row.getString("manual_reason"),
        Duration.ofMillis(row.getLong("throttled")));
  }

  /** Pauses sending; it resumes without a probe. Never shortens an earlier pause. */
  void throttle(Duration pause, Failure failure) {
    jdbc.sql(THROTTLE).param("pause", capped(pause)).param("failure", failure.detail()).update();
  }

  /**
   * Suspends sending; after the pause, one email probes the provider. In doubt, untried emails do
   * so earlier.
   */
  void suspend(Duration pause, Failure failure) {
    jdbc.sql(SUSPEND)
        .param("pause", capped(pause))
        .param("inDoubt", failure.isInDoubt())
        .param("account", failure.kind() == FailureKind.ACCOUNT)
        .param("quota", failure.kind() == FailureKind.QUOTA)
        .param("failure", failure.detail())
        .update();
  }

  private static String capped(Duration pause) {
    return Pauses.capped(pause).toString();
  }

  /** Lets another email take the place of a probe that has shown nothing. The pause continues. */
  void releaseProbe() {
    jdbc.sql(RELEASE_PROBE).update();
  }

  /** Lets any email probe at once. */
  void endPause() {
    jdbc.sql(END_PAUSE).update();
  }

  /**
   * Records that the provider works.
   *
   * @param conclusive false for a call that may have started before the suspension
   */
  void resume(boolean conclusive) {
    jdbc.sql(RESUME).param("conclusive", conclusive).update();
  }

  /** Reserves the next period of the shared call schedule; returns the time until it starts. */
  Duration reserveCallTime(Duration length) {
    return jdbc.sql(RESERVE_CALL_TIME)
        .param("length", length.toString())
        .query((row, _) -> Duration.ofMillis(row.getLong(1)))
        .single();
  }

  void command(ManualControl manual, String operator, String reason) {
    jdbc.sql(COMMAND)
        .param("manual", manual.name())
        .param("operator", operator)
        .param("reason", reason)
        .update();
  }

  /** The latest commands, newest first. */
  List<ProviderCommand> commands() {
    return jdbc.sql(COMMANDS).query(ProviderCommand.class).list();
  }
}
