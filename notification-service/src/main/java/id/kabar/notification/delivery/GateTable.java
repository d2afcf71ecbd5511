package id.kabar.notification.delivery;

import id.kabar.notification.delivery.Gate.Manual;
import id.kabar.notification.delivery.Gate.Position;
import id.kabar.notification.delivery.Gate.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The row {@code provider}, which all instances ask before they claim. It has the only clock. */
@Component
public record GateTable(JdbcClient jdbc) {

  /** Nobody may silence us for longer, be it by a slip. */
  public static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  /**
   * No pause reaches as far ahead: what lies beyond was written before the database's clock was set
   * back, and must not last until the clock has caught up.
   */
  private static final String AHEAD = "between now() and now() + interval '6 minutes'";

  /** For statements that claim emails: whether all may go. */
  public static final String IS_OPEN =
      """
      exists (
          select from provider
          where manual = 'FORCED'
             or (manual = 'AUTOMATIC'
                 and shut_until is null
                 and (throttled_until is null or throttled_until not %1$s)))
      """
          .replace("%1$s", AHEAD);

  /** An operator's command beats everything else. */
  private static final String READ =
      """
      select *, case when reason = 'MANUAL' then manual_since when reason is not null then outage_since end as since
      from (
          select *,
                 case when manual = 'FORCED' then 'OPEN'
                      when manual = 'PAUSED' or throttled_until %1$s then 'SHUT'
                      when shut_until is null then 'OPEN'
                      when shut_until %1$s then 'SHUT'
                      else 'PROBE'
                 end as gate,
                 case when manual = 'FORCED' then null
                      when manual = 'PAUSED' then 'MANUAL'
                      when throttled_until %1$s then 'THROTTLED'
                      when shut_until is null then null
                      when refusal is null then 'OUTAGE'
                      else 'REFUSED'
                 end as reason,
                 (extract(epoch from now() - outage_since) * 1000)::bigint as outage,
                 case when throttled_until %1$s then extract(epoch from throttled_until - now()) * 1000 else 0
                 end::bigint as throttled
          from provider) state
      """
          .replace("%1$s", AHEAD);

  private static final String THROTTLE =
      """
      update provider
      set outage_since = coalesce(outage_since, now()),
          throttled_until =
              greatest(case when throttled_until %1$s then throttled_until end, now() + cast(:wait as interval))
      """
          .replace("%1$s", AHEAD);

  private static final String SHUT =
      """
      update provider
      set outage_since = coalesce(outage_since, now()),
          shut_until = now() + cast(:wait as interval),
          refusal = :refusal
      """;

  /**
   * For the statement that claims one email to test whether the provider has recovered. Whoever
   * changes the row first may; should it die, the next may after a while.
   */
  public static final String PROBE =
      """
      update provider
      set shut_until = now() + cast(:lifetime as interval)
      where :probe
        and manual = 'AUTOMATIC'
        and shut_until not %1$s
        and (throttled_until is null or throttled_until not %1$s)
        and exists (select from inbox where due_at <= now())
      returning true
      """
          .replace("%1$s", AHEAD);

  /** Released versions learn from trusted_at that the provider is back. */
  private static final String RECOVERED =
      """
      update provider
      set outage_since = null, shut_until = null, refusal = null, trusted_at = now()
      where outage_since is not null
        and (:probe or shut_until is null)
        and (throttled_until is null or throttled_until not %1$s)
      """
          .replace("%1$s", AHEAD);

  /** The time under an operator's pause does not count as an outage. */
  private static final String COMMAND =
      """
      with commanded as (
          update provider
          set manual = :manual, manual_since = now(), manual_by = :operator, manual_reason = :reason,
              outage_since = case when manual = 'PAUSED' and outage_since is not null then now() else outage_since end
      )
      insert into provider_audit (operator, manual, reason) values (:operator, :manual, :reason)
      """;

  /**
   * Places in the line of all instances' calls. A time that has passed is not made up for; an end
   * of the line that is far ahead was written before the clock was set back. All instances wait for
   * this row: the transaction of one that is frozen meanwhile is ended by the database.
   */
  private static final String TAKE_TURNS =
      """
      update provider
      set next_call_at =
          case when next_call_at between clock_timestamp() and clock_timestamp() + interval '1 minute'
               then next_call_at
               else clock_timestamp()
          end + cast(:length as interval)
      returning
          greatest(
              0, extract(epoch from next_call_at - cast(:length as interval) - clock_timestamp()) * 1000)::bigint,
          set_config('idle_in_transaction_session_timeout', '5s', true)
      """;

  private static final String COMMANDS =
      """
      select at, operator, manual, reason
      from provider_audit
      order by id desc
      limit 20
      """;

  Gate.Status read() {
    return jdbc.sql(READ)
        .query(
            (row, n) -> {
              String reason = row.getString("reason");
              OffsetDateTime since = row.getObject("since", OffsetDateTime.class);
              Long outage = row.getObject("outage", Long.class);
              return new Gate.Status(
                  Position.valueOf(row.getString("gate")),
                  reason == null ? null : Reason.valueOf(reason),
                  since == null ? null : since.toInstant(),
                  row.getString("refusal"),
                  outage == null ? null : Duration.ofMillis(outage),
                  Manual.valueOf(row.getString("manual")),
                  row.getString("manual_by"),
                  row.getString("manual_reason"),
                  Duration.ofMillis(row.getLong("throttled")));
            })
        .single();
  }

  /** From now on nobody calls for so long, unless the provider asked for more before. */
  void throttle(Duration wait) {
    jdbc.sql(THROTTLE).param("wait", wait.toString()).update();
  }

  /**
   * The circuit is open: nobody calls for so long.
   *
   * @param refusal null if the provider fails, and has not refused us
   */
  void shut(Duration wait, @Nullable String refusal) {
    Duration atMost = wait.compareTo(LONGEST_PAUSE) < 0 ? wait : LONGEST_PAUSE;
    jdbc.sql(SHUT).param("wait", atMost.toString()).param("refusal", refusal).update();
  }

  /**
   * The provider has accepted an email.
   *
   * @param probe whether that was to test it; else it says nothing while the circuit is open
   */
  void recovered(boolean probe) {
    jdbc.sql(RECOVERED).param("probe", probe).update();
  }

  /**
   * Takes the next places in the line of all calls.
   *
   * @return how long until the first of them
   */
  Duration takeTurns(Duration length) {
    return jdbc.sql(TAKE_TURNS)
        .param("length", length.toString())
        .query((row, n) -> Duration.ofMillis(row.getLong(1)))
        .single();
  }

  /** What an operator has commanded, when and why. */
  public record Command(Instant at, String operator, Manual manual, String reason) {}

  public void command(Manual manual, String operator, String reason) {
    jdbc.sql(COMMAND)
        .param("manual", manual.name())
        .param("operator", operator)
        .param("reason", reason)
        .update();
  }

  /** The latest commands, the newest first. */
  public List<Command> commands() {
    return jdbc.sql(COMMANDS).query(Command.class).list();
  }
}
