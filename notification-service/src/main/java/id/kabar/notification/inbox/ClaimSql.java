package id.kabar.notification.inbox;

/** The statements of {@link Claims}. */
final class ClaimSql {

  /**
   * Inspects the emails that have been due longest, and claims those that are ready. The others are
   * postponed rather than filtered out, so that the next claim does not read them again.
   */
  static final String CLAIM =
      """
      with due as materialized (
          select *, now() between since and since + cast(:maxWait as interval) as may_wait
          from inbox
          where due_at between cast(:dueFrom as timestamptz) and now()
            and (select case :mode when 'ACTIVE' then active when 'PROBE' then probe else fallback end
                 from claim_permission)
            and (select position >= :seen from ledger_checkpoint where only_row)
          order by due_at
          limit :window
          for update skip locked
      ), inspected as materialized (
          select i.*, p.state, p.attempts, p.claim_expires_at, p.unknown_since, p.unknown_provider, p.last_failed_at,
                 p.state = 'SENDING' and p.unsent_claim is distinct from p.owner as interrupted,
                 case
                     when p.state in ('SENT', 'ERASED') then 'FINISHED'
                     -- a claim that ends even later was written before the clock was set back
                     when p.claim_expires_at between now() and now() + greatest(
                         2 * cast(:lifetime as interval), interval '2 minutes') then 'HELD'
                     when :mode = 'FALLBACK' and p.unknown_since is not null
                          and p.unknown_provider is distinct from :fallback then 'BLOCKED'
                     when i.copy_of is not null then 'READY'
                     -- an earlier email of the order is in the inbox
                     when exists (
                         select from inbox e
                         where e.order_id = i.order_id
                           and e.copy_of is null
                           and case sign(coalesce(e.sequence, 1) - coalesce(i.sequence, 1))
                                   when -1 then e.job_id is null or i.may_wait
                                   when 0 then e.arrived < i.arrived and not e.reported
                               end
                         offset 0) then 'BLOCKED'
                     when i.follows is null then 'READY'
                     -- an earlier email is a dead letter that will be retried automatically
                     when (select bool_or(
                               d.state = 'OPEN' and d.cause = 'PROVIDER_UNAVAILABLE' and d.redrives < :redrives
                               and (select coalesce(sequence, 1) < i.sequence and copy_of is null
                                           and (unknown_since is null or i.may_wait) -- its key may expire first
                                    from processed_event where event_id = d.event_id))
                           from dead_letter d where d.order_id = i.order_id) then 'BLOCKED'
                     when not i.may_wait then 'READY'
                     -- after a failover of order-service the preceding event may have another order id
                     when exists (select from inbox where event_id = i.follows offset 0) then 'BLOCKED'
                     -- the preceding event has been processed, or arrived unreadable
                     when exists (select from processed_event where event_id = i.follows offset 0)
                       or (select bool_or(coalesce(sequence, 1) = i.sequence - 1 and copy_of is null)
                           from processed_event where order_id = i.order_id)
                       or (select bool_or(event_id is null) from dead_letter where order_id = i.order_id) then 'READY'
                     else 'BLOCKED'
                 end as status
          from due i
          left join lateral (select * from processed_event where event_id = i.event_id for update) p on true
      ), probe as (
          -- one probe at a time across all instances
          update provider
          set shut_until = now() + cast(:lifetime as interval), untried_probe_at = null
          where case :mode when 'PROBE' then shut_until not between now() and now() + interval '6 minutes'
                           when 'UNTRIED_PROBE' then shut_until is not null and untried_probe_at <= now()
                end
            and exists (select from inspected where status = 'READY' and (:mode = 'PROBE' or last_failed_at is null))
          returning true
      ), claimed as (
          insert into processed_event as e
              (event_id, order_id, state, owner, claim_expires_at, attempts,
               unknown_since, unknown_provider, unsent_claim,
               type, sequence, follows, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at)
          select event_id, order_id, 'SENDING', :claim, now() + cast(:lifetime as interval), 1,
                 case when :through <> '' then now() end, nullif(:through, ''), case when :through = '' then :claim end,
                 type, sequence, follows, copy_of, occurred_at, since, origin_partition, origin_offset, origin_at
          from inspected
          where status = 'READY'
            and (:mode in ('ACTIVE', 'FALLBACK') or exists (select from probe))
          order by last_failed_at nulls first, due_at
          limit :limit
          on conflict (event_id) do update
          set state = 'SENDING',
              order_id = excluded.order_id, -- changes if order-service lost the order and it was reported again
              owner = excluded.owner,
              claim_expires_at = excluded.claim_expires_at,
              attempts = e.attempts + case when e.unsent_claim = e.owner then 0 else 1 end,
              unknown_since = coalesce(e.unknown_since, excluded.unknown_since),
              unknown_provider = case when e.unknown_since is null then excluded.unknown_provider else e.unknown_provider end,
              unsent_claim = excluded.unsent_claim,
              type = coalesce(e.type, excluded.type),
              sequence = coalesce(e.sequence, excluded.sequence),
              follows = coalesce(e.follows, excluded.follows),
              copy_of = coalesce(e.copy_of, excluded.copy_of),
              paid_at = coalesce(e.paid_at, excluded.paid_at),
              origin_partition = excluded.origin_partition,
              origin_offset = excluded.origin_offset,
              origin_at = excluded.origin_at
          -- not a row that another transaction inserted after the inspection
          where e.event_id in (select event_id from inspected where state is not null)
          returning event_id
      ), result as (
          select *, event_id in (select event_id from claimed) as claimed
          from inspected
      ), interrupted as (
          insert into attempt (event_id, number, at, cause, detail, provider, outcome_unknown)
          select event_id, attempts, greatest(unknown_since, claim_expires_at - cast(:lifetime as interval)),
                 'OUTCOME_UNKNOWN', 'the claim expired before a result was recorded',
                 split_part(unknown_provider, '@', 1), true
          from result
          where claimed and interrupted
          on conflict do nothing
      ), postponed as (
          update inbox i
          set (due_at, job_id) = (
              select case r.status
                         when 'READY' then now() + cast(:lifetime as interval)
                         when 'HELD' then r.claim_expires_at
                         else now() + least(greatest((now() - r.since) / 8, interval '200 ms'), interval '15 s')
                     end,
                     case when not r.claimed then r.job_id end
              from result r
              where r.event_id = i.event_id)
          where event_id = any(array(select event_id from result where claimed or status in ('HELD', 'BLOCKED')))
      ), removed as (
          delete from inbox
          where event_id = any(array(select event_id from result where status = 'FINISHED'))
      )
      select event_id, order_id, status, claimed, case when claimed then payload end as payload, headers, failures,
             reported, copy_of, unknown_since, unknown_provider,
             (extract(epoch from now() - unknown_since) * 1000)::bigint as unknown_millis,
             case when unknown_since is not null then interrupted::integer + (
                 select count(*) from attempt a
                 where a.event_id = r.event_id and a.outcome_unknown and a.at >= r.unknown_since)
             end as unknown_attempts
      from result r
      where claimed or status <> 'READY'
      """;

  /**
   * The due time of an email that has never failed, if one may probe now. A failed email moves to
   * the end of the queue, so a backlog is at its head and a new email at its end.
   */
  static final String UNTRIED_DUE_AT =
      """
      select due_at
      from ((select event_id, due_at from inbox where due_at <= now() order by due_at limit :window)
            union all
            (select event_id, due_at from inbox where due_at <= now() order by due_at desc limit :window)) i
      where (select shut_until is not null and untried_probe_at <= now() from provider)
        and not exists (
            select from processed_event where event_id = i.event_id and last_failed_at is not null offset 0)
      order by due_at
      limit 1
      """;

  private ClaimSql() {}
}
