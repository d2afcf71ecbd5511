package id.kabar.notification.deadletter;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.Rows;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.store.QueueStatements;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Returns dead letters to the inbox. Due times set the pace, so a replay needs no worker. */
@Component
public class ReplayQueue {

  /**
   * Skips dead letters locked by another transaction. An operator's replay does not wait for a
   * missing predecessor.
   */
  private static final String REPLAY =
      """
      with paced as materialized (
          select d.*, now() + (row_number() over (order by place) - 1) * cast(:interval as interval) as due
          from unnest(cast(:ids as bigint[])) with ordinality as wanted (id, place),
               lateral (select * from dead_letter where id = wanted.id offset 0 for update skip locked) d
          where (d.state = 'OPEN' or (:force and d.state = 'REPLAYED'))
            and d.event_id is not null
      ), queued as (
          insert into inbox
              (event_id, order_id, since, due_at, reported, job_id, type, occurred_at, sequence, follows, copy_of,
               origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
          select event_id, coalesce(order_id, event_id), due, due, true,
                 case when :kind = 'REPLAY' then cast(:job as bigint) end,
                 type, paid_at, sequence, case when :kind <> 'REPLAY' then follows end, copy_of,
                 origin_topic, origin_partition, origin_offset, origin_at, record_key, coalesce(payload, ''), headers
          from paced d
          left join lateral (
              select type, paid_at, sequence, follows, copy_of
              from processed_event where event_id = d.event_id offset 0) p on true
          order by due
          on conflict (event_id) do update
          set due_at = excluded.due_at, failures = 0
      ), audited as (
          insert into dead_letter_audit (at, operator, action, letter_id, filter, count, reason, job_id)
          select due, :operator,
                 case when :kind <> 'REPLAY' then 'REDRIVE' when :filter = '' then 'REPLAY' else 'REPLAY_FILTER' end,
                 id, nullif(:filter, ''), 1, cast(:reason as text), cast(:job as bigint)
          from paced
      )
      update dead_letter
      set state = 'REPLAYED',
          replays = replays + (:kind = 'REPLAY')::integer,
          redrives = redrives + (:kind = 'REDRIVE')::integer,
          replayed_at = cast((select jsonb_object_agg(id, due) from paced) ->> id::text as timestamptz),
          settled_at = null
      where id = any(array(select id from paced))
      """;

  private static final String LOCK =
      "select id from dead_letter where id = any(cast(:ids as bigint[])) order by id for update";

  /** Skips an email that another request has replayed in the meantime. */
  private static final String CLEAR_UNKNOWN_OUTCOME =
      """
      update processed_event
      set overridden_unknown_since = least(overridden_unknown_since, unknown_since),
          unknown_since = null, unknown_provider = null
      where event_id = any(array(
          select event_id from processed_event e
          where event_id = any(:events) and state = 'UNSENT'
            and not exists (select from inbox where event_id = e.event_id offset 0)
          order by event_id
          for update))
      """;

  private static final String IDENTIFY =
      """
      with identified as (
          update dead_letter
          set event_id = cast(:event as uuid), order_id = :order, reference = 'event:' || cast(:event as text)
          where id = :id
            and not exists (select from dead_letter where reference = 'event:' || cast(:event as text))
          returning *
      ), recorded as (
          insert into processed_event (event_id, order_id, state, attempts, last_failed_at, type, sequence)
          select event_id, order_id, 'UNSENT', 0, last_failed_at, :type, :sequence
          from identified
          on conflict do nothing
      )
      select exists (select from identified)
      """;

  private static final String STILL_UNREADABLE =
      """
      with letter as (
          update dead_letter
          set replays = replays + 1, attempts = attempts + 1, last_failed_at = now(), detail = cast(:detail as text)
          where id = :id and state = 'OPEN'
          returning id, replays, cause
      )
      insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
      select id, replays + 1, now(), cause, :detail, false
      from letter
      on conflict do nothing
      """;

  /** A job ends at the due time of its last dead letter. */
  private static final String CREATE_JOB =
      """
      insert into replay_job (kind, requested_by, reason, filter, per_second, state, letters, refused, refusals, ended_at)
      values (:kind, :operator, cast(:reason as text), :filter, :perSecond, 'DONE', :letters, :refused,
              cast(:refusals as json), now() + cast(:length as interval))
      returning id
      """;

  private static final String CANCEL_JOB =
      """
      with waiting as (
          delete from inbox
          where job_id = :job
          returning event_id
      ), reopened as (
          update dead_letter
          set state = 'OPEN', replays = greatest(0, replays - 1)
          where event_id = any(array(select event_id from waiting)) and state = 'REPLAYED'
          returning id
      ), unknown_again as (
          update processed_event
          set unknown_since = overridden_unknown_since, unknown_provider = 'unknown'
          where event_id = any(array(select event_id from waiting))
            and state = 'UNSENT' and unknown_since is null and overridden_unknown_since is not null
      ), unaudited as (
          delete from dead_letter_audit
          where job_id = :job and letter_id = any(array(select id from reopened))
      ), cancelled as (
          update replay_job
          set state = 'CANCELLED', ended_at = now(), ended_by = :operator, cancelled = (select count(*) from waiting)
          where id = :job
            and exists (select from waiting)
          returning *
      )
      insert into dead_letter_audit (operator, action, filter, count, reason, job_id)
      select :operator, 'CANCEL', filter, cancelled, cast(:reason as text), id
      from cancelled
      """;

  private final JdbcClient jdbc;
  private final QueueStatements statements;
  private final MeterRegistry meters;

  ReplayQueue(JdbcClient jdbc, QueueStatements statements, MeterRegistry meters) {
    this.jdbc = jdbc;
    this.statements = statements;
    this.meters = meters;
    for (ReplayKind kind : ReplayKind.values()) {
      count(kind, 0);
    }
  }

  /**
   * Enqueues dead letters in the caller's transaction, and returns how many.
   *
   * @param force whether to include those that are already replayed
   */
  public int replay(
      List<Long> ids, ReplayRequest request, ReplayKind kind, @Nullable Long job, boolean force) {
    Long[] array = ids.toArray(Long[]::new);
    if (kind == ReplayKind.REPLAY) { // an operator's replay waits for locks instead of skipping
      jdbc.sql(LOCK).param("ids", array).query(Long.class).list();
    }
    Map<String, @Nullable Object> parameters = new HashMap<>();
    parameters.put("ids", array);
    parameters.put("operator", request.by());
    parameters.put("reason", request.reason());
    parameters.put("filter", request.filter());
    parameters.put("interval", request.interval().toString());
    parameters.put("kind", kind.name());
    parameters.put("job", job);
    parameters.put("force", force);
    int replayed = statements.update(REPLAY, parameters);
    count(kind, replayed);
    return replayed;
  }

  private void count(ReplayKind kind, int replayed) {
    meters
        .counter("notification.replayed", "round", kind.name().toLowerCase(Locale.ROOT))
        .increment(replayed);
  }

  /**
   * Allows dead letters to be sent although an earlier attempt may have been accepted. Call it in
   * the transaction that replays them, before the replay.
   */
  public void clearUnknownOutcome(UUID... eventIds) {
    statements.update(CLEAR_UNKNOWN_OUTCOME, Map.of("events", eventIds));
  }

  /**
   * Assigns its event to a dead letter that has become readable.
   *
   * @return false if that event already has a dead letter
   */
  public boolean identify(long id, Envelope event) {
    return jdbc.sql(IDENTIFY)
        .param("id", id)
        .param("event", event.eventId())
        .param("order", event.orderId())
        .param("type", event.type())
        .param("sequence", StoredEvent.of(event.data()).sequence())
        .query(Boolean.class)
        .single();
  }

  /** Records another failed attempt to read a dead letter. */
  public void markStillUnreadable(long id, String detail) {
    jdbc.sql(STILL_UNREADABLE).param("id", id).param("detail", detail).update();
  }

  /**
   * Creates a replay job and returns its id.
   *
   * @param examples pairs of id and reason for the first of the refused dead letters
   */
  public long createJob(
      ReplayKind kind,
      ReplayRequest request,
      int matched,
      int refused,
      List<List<Object>> examples) {
    return jdbc.sql(CREATE_JOB)
        .param("kind", kind == ReplayKind.REPLAY ? "OPERATOR" : "REDRIVE")
        .param("operator", request.by())
        .param("reason", request.reason())
        .param("filter", request.filter())
        .param("perSecond", request.perSecond())
        .param("letters", matched)
        .param("refused", refused)
        .param("refusals", Rows.of(examples))
        .param("length", request.interval().multipliedBy(matched).toString())
        .query(Long.class)
        .single();
  }

  /**
   * Reopens the job's dead letters that were not claimed yet, with the unknown outcomes that it
   * overrode. Returns false if there was none.
   */
  public boolean cancelJob(long job, String operator, @Nullable String reason) {
    return jdbc.sql(CANCEL_JOB)
            .param("job", job)
            .param("operator", operator)
            .param("reason", reason)
            .update()
        == 1;
  }
}
