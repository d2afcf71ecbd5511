package id.kabar.notification.deadletter;

/** The statements of {@link Replays}. */
final class ReplaySql {

  /**
   * Puts letters back into the inbox, each due at its own time. That is all: nobody has to run the
   * replay. A letter that somebody else is at is left to him. One without a payload is found to be
   * unreadable when it is claimed.
   */
  static final String SEND_AGAIN =
      """
      with free as (
          select d.*, wanted.place
          from dead_letter d
          join unnest(cast(:ids as bigint[])) with ordinality as wanted (id, place) on wanted.id = d.id
          where (d.state = 'OPEN' or (:force and d.state = 'REPLAYED'))
            and d.event_id is not null
          for update of d skip locked
      ), paced as (
          select *, now() + (row_number() over (order by place) - 1) * cast(:every as interval) as due
          from free
      ), queued as (
          insert into inbox
              (event_id, order_id, since, due_at, reported, job_id,
               origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
          select event_id, coalesce(order_id, event_id), due, due, true, cast(:waitsIn as bigint),
                 origin_topic, origin_partition, origin_offset, origin_at, record_key, coalesce(payload, ''), headers
          from paced
          order by place
          on conflict (event_id) do update
          set due_at = excluded.due_at, failures = 0
      ), noted as (
          insert into dead_letter_audit (at, operator, action, letter_id, filter, count, reason, job_id)
          select due, :operator, :action, id, cast(:filter as text), 1, cast(:reason as text), cast(:job as bigint)
          from paced
      )
      update dead_letter d
      set state = 'REPLAYED',
          replays = d.replays + :replays,
          redrives = d.redrives + :redrives,
          replayed_at = paced.due,
          settled_at = null
      from paced
      where d.id = paced.id
      returning d.id
      """;

  /** Waits for whoever writes to the letters, which takes milliseconds: copies are being noted. */
  static final String HOLD =
      "select id from dead_letter where id = any(cast(:ids as bigint[])) order by id for update";

  /** Lets an event be sent although an attempt of unknown outcome is past the provider's memory. */
  static final String FORGET_UNKNOWN_ATTEMPT =
      "update processed_event set unknown_since = null where event_id = :event and state = 'UNSENT'";

  /** What nobody could read is readable now: from here on it is the letter of its event. */
  static final String IDENTIFY =
      """
      update dead_letter
      set event_id = cast(:event as uuid), order_id = :order, reference = 'event:' || cast(:event as text)
      where id = :id
        and not exists (select from dead_letter where reference = 'event:' || cast(:event as text))
      """;

  static final String STILL_UNREADABLE =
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

  /** It ends with the time of its last letter. */
  static final String CREATE =
      """
      insert into replay_job (kind, requested_by, reason, filter, per_second, state, letters, refused, refusals, ended_at)
      values (:kind, :operator, cast(:reason as text), :filter, :perSecond, 'DONE', :letters, :refused,
              cast(:refusals as json), now() + cast(:length as interval))
      returning id
      """;

  /** A letter whose time has not come, or for which the gate is shut, waits under its job. */
  private static final String JOB =
      """
      select j.*, (select count(*) from inbox i where i.job_id = j.id) as in_inbox,
             (select json_object_agg(state, letters) from (
                 select d.state, count(*) as letters
                 from dead_letter d
                 where d.id in (select letter_id from dead_letter_audit a where a.job_id = j.id and a.at <= now())
                 group by d.state) today) as today
      from replay_job j
      """;

  static final String FIND = JOB + "where id = :job";

  static final String LIST =
      JOB + "where cast(:before as bigint) is null or id < :before order by id desc limit :limit";

  /** What was not yet claimed goes back to where it was. */
  static final String CANCEL =
      """
      with waiting as (
          delete from inbox
          where job_id = :job
          returning event_id
      ), letters as (
          update dead_letter d
          set state = 'OPEN', replays = greatest(0, d.replays - 1)
          from waiting w
          where d.event_id = w.event_id and d.state = 'REPLAYED'
          returning d.id
      ), acts as (
          delete from dead_letter_audit a
          using letters l
          where a.job_id = :job and a.letter_id = l.id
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

  private ReplaySql() {}
}
