package id.kabar.notification.store;

import id.kabar.notification.delivery.GateTable;

/** The statements by which {@link Inbox} adds and claims emails. */
final class InboxSql {

  /**
   * Adds all events of a poll. What was sent, or waits, or was given to people, is no news, unless
   * a released version sends it again. An event that nobody has heard of may be claimed at once.
   */
  static final String ADD =
      """
      with news as (
          select a.*
          from json_to_recordset(cast(:events as json)) as a (
              place integer, event_id uuid, order_id uuid, first boolean, again boolean,
              origin json, record_key text, payload text, headers text)
          where not exists (
              select from processed_event p
              where p.event_id = a.event_id
                and (p.state = 'SENT'
                     or (p.state = 'UNSENT' and not a.again and exists (
                         select from dead_letter d
                         where d.event_id = p.event_id and d.state in ('OPEN', 'DISCARDED')))))
      ), claimed as (
          insert into processed_event (event_id, order_id, state, owner, claim_expires_at, attempts, unknown_since)
          select event_id, order_id, 'SENDING', :claim, now() + cast(:lifetime as interval), 1, now()
          from news n
          where first
            and not exists (select from inbox i where i.order_id = n.order_id)
            and %s
          order by place
          limit :places
          on conflict do nothing
          returning event_id
      ), waiting as (
          insert into inbox
              (event_id, order_id, since, due_at, origin_topic, origin_partition, origin_offset, origin_at,
               record_key, payload, headers)
          select n.event_id, n.order_id, now(),
                 case when c.event_id is null then now() else now() + cast(:lifetime as interval) end,
                 n.origin ->> 'topic', cast(n.origin ->> 'partition' as integer),
                 cast(n.origin ->> 'offset' as bigint), cast(n.origin ->> 'at' as timestamptz),
                 decode(n.record_key, 'base64'), decode(n.payload, 'base64'), cast(n.headers as json)
          from news n
          left join claimed c on c.event_id = n.event_id
          order by n.place
          on conflict (event_id) do nothing
          returning event_id
      )
      select (select count(*) from waiting) as waiting, array(select event_id from claimed) as claimed
      """
          .replace("%s", GateTable.IS_OPEN);

  /**
   * Nobody is at an event's email. A claim that reaches farther ahead than any can was written
   * before the clock was set back.
   */
  static final String CLAIMABLE =
      """
      (e.state = 'UNSENT'
       or (e.state = 'SENDING'
           and e.claim_expires_at not between now() and now() + 2 * cast(:lifetime as interval)))""";

  /** Whoever made these attempts has died, and its claims have expired. */
  static final String LOST =
      """
      lost as (
          insert into attempt (event_id, number, at, cause, detail, outcome_unknown)
          select event_id, made, begun, 'OUTCOME_UNKNOWN', 'whoever made it is gone', true
          from claimed
          where was = 'SENDING'
          on conflict do nothing
      )""";

  /**
   * A running attempt is stored as "outcome unknown", so a crash leaves the right state; whoever
   * takes the claim over adds it to the attempts. {@code old} is null for a new row.
   *
   * <p>Events of one order go one after the other: one that has an earlier one before it waits.
   */
  static final String CLAIM =
      """
      with probe as (%s), due as (
          select i.* from inbox i
          where i.due_at <= now()
            and case when :probe then exists (select from probe) else %s end
            and not exists (
                select from inbox e
                where e.order_id = i.order_id and e.arrived < i.arrived and not e.reported)
          order by i.due_at
          limit :places
          for update of i skip locked
      ), claimed as (
          insert into processed_event as e
              (event_id, order_id, state, owner, claim_expires_at, attempts, unknown_since)
          select event_id, order_id, 'SENDING', :claim, now() + cast(:lifetime as interval), 1, now()
          from due
          on conflict (event_id) do update
          set state = 'SENDING',
              owner = excluded.owner,
              claim_expires_at = excluded.claim_expires_at,
              attempts = e.attempts + 1,
              unknown_since = coalesce(e.unknown_since, excluded.unknown_since)
          where %s
          returning
              e.event_id,
              old.state as was,
              old.attempts as made,
              old.claim_expires_at - cast(:lifetime as interval) as begun,
              old.unknown_since as unknown_since,
              old.last_failed_at as failed_at,
              coalesce(
                  old.unknown_since + cast(:keyWindow as interval) <= now() + cast(:lifetime as interval),
                  false) as key_window_over
      ), %s, moved as (
          update inbox i
          set due_at = now() + cast(:lifetime as interval), job_id = null
          from due
          where i.event_id = due.event_id
      )
      select due.event_id, due.payload, due.headers, due.failures,
             claimed.event_id is not null as claimed, claimed.unknown_since, claimed.key_window_over,
             (extract(epoch from now() - claimed.unknown_since) * 1000)::bigint as unknown_for,
             case when claimed.unknown_since is null then 0
                  else (select count(*) from attempt a where a.event_id = claimed.event_id and a.outcome_unknown)
                       + (claimed.was = 'SENDING')::integer
             end as unknown_attempts,
             claimed.failed_at < (select trusted_at from provider) as others_went_since
      from due
      left join claimed on claimed.event_id = due.event_id
      """
          .replaceFirst("%s", GateTable.PROBE)
          .replaceFirst("%s", GateTable.IS_OPEN)
          .replaceFirst("%s", CLAIMABLE)
          .replaceFirst("%s", LOST);

  /** Not claimable: delete it if it was sent, else look again when the other claim ends. */
  static final String PASS_BY =
      """
      with moved as (
          update inbox i
          set due_at = least(i.due_at, p.claim_expires_at)
          from processed_event p
          where i.event_id = any(:events)
            and p.event_id = i.event_id
            and p.state = 'SENDING'
      )
      delete from inbox i
      using processed_event p
      where i.event_id = any(:events)
        and p.event_id = i.event_id
        and p.state = 'SENT'
      """;

  /**
   * What was reported counts no more: people know of it. Overdue is what may be claimed and is not:
   * an email that waits for its next attempt, or behind one of its order, is not.
   */
  static final String WAITING =
      """
      select count(*) as emails,
             coalesce(
                 extract(epoch from now() - min(since) filter (where since <= now() and not reported)) * 1000,
                 0)::bigint as oldest,
             coalesce((
                 select extract(epoch from now() - i.due_at) * 1000
                 from inbox i
                 where i.due_at <= now()
                   and not i.reported
                   and not exists (
                       select from inbox e
                       where e.order_id = i.order_id and e.arrived < i.arrived and not e.reported)
                 order by i.due_at
                 limit 1), 0)::bigint as overdue
      from inbox
      """;

  private InboxSql() {}
}
