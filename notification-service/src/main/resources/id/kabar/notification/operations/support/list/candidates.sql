-- The next emails that can be in the given state and have the given next actor, newest first; the caller determines
-- both. ANY matches all.
-- Each table is read in the order of an index by time. "With ties" completes a batch that arrived at one time.
with in_ledger as (
    select newest.*
    from unnest(cast(:types as text[])) as wanted (type)
    cross join lateral (
        select event_id, order_id, wanted.type, coalesce(received_at, created_at) as at
        from processed_event p
        where owner is null
          and coalesce(type, 'id.kabar.OrderPaid.v1') = wanted.type
          and coalesce(received_at, created_at) between :since and :before
          and (coalesce(received_at, created_at) < :before or event_id < :beforeId)
          and case :state
                  when 'ANY' then true
                  when 'SENT' then state = 'SENT' and not exists (
                      select from delivery_report
                      where event_id = p.event_id and kind in ('DELIVERED', 'BOUNCED', 'FAILED') offset 0)
                  when 'DELIVERED' then exists (
                      select from delivery_report where event_id = p.event_id and kind = 'DELIVERED' offset 0)
              end
        order by at desc
        fetch first (:limit) rows with ties) newest
    where :actor in ('ANY', 'NOBODY')
      and (:state in ('ANY', 'SENT')
           or (:state = 'DELIVERED' and exists (select from delivery_report where event_id is not null)))
), in_inbox as (
    select newest.*
    from unnest(cast(:types as text[])) as wanted (type)
    cross join lateral (
        select event_id, order_id, wanted.type, since as at
        from inbox i
        where not reported
          and coalesce(type, 'id.kabar.OrderPaid.v1') = wanted.type
          and since between :since and :before
          and (since < :before or event_id < :beforeId)
          and case case when :state = 'ANY' and :actor = 'KABAR' then 'WAITING' else :state end
                  when 'SENDING' then due_at > since and exists (
                      select from processed_event where event_id = i.event_id and state = 'SENDING' offset 0)
                  when 'WAITING' then not exists (
                      select from dead_letter where event_id = i.event_id and state in ('OPEN', 'REPLAYED') offset 0)
                  -- An event that was delivered again keeps the place that it has in the ledger.
                  else not exists (
                      select from processed_event
                      where event_id = i.event_id and owner is null and coalesce(received_at, created_at) <> i.since offset 0)
              end
        order by at desc
        fetch first (:limit) rows with ties) newest
    where :actor in ('ANY', 'KABAR') and :state in ('ANY', 'WAITING', 'SENDING')
), dead_lettered as (
    select event_id, coalesce(order_id, event_id) as order_id, email_type as type, email_received_at as at
    from dead_letter d
    where :state not in ('SENT', 'DELIVERED', 'ERASED', 'MISSING')
      and email_received_at between :since and :before
      and (email_received_at < :before or event_id < :beforeId)
      and (:anyKind or email_type = any(cast(:types as text[])))
      and case when :actor in ('ANY', 'NOBODY') then true
               when state in ('OPEN', 'REPLAYED') then :actor = (
                   select next_actor
                   from dead_letter_status(
                       :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
                   where id = d.id)
          end
      and case when :state in ('WAITING', 'SENDING') then
                   state = 'REPLAYED' or (state = 'OPEN' and exists (select from inbox where event_id = d.event_id offset 0))
               when :state = 'DEAD_LETTER' then state = 'OPEN' and cause <> 'BOUNCED'
               when :state = 'BOUNCED' then (state = 'OPEN' and cause = 'BOUNCED') or (state <> 'OPEN' and exists (
                   select from delivery_report where event_id = d.event_id and kind = 'BOUNCED' offset 0))
               when :state = 'EXPIRED' then expired_at is not null
               when :state = 'DISCARDED' then
                   (state = 'DISCARDED' and expired_at is null and (cause <> 'BOUNCED' or not exists (
                       select from processed_event where event_id = d.event_id offset 0)))
                   or (state <> 'OPEN' and exists (
                       select from delivery_report where event_id = d.event_id and kind = 'FAILED' offset 0))
               when :state = 'PRUNED' then state <> 'OPEN' and email_received_at < now() - cast(:retention as interval)
               else not exists (
                   select from processed_event
                   where event_id = d.event_id and owner is null and coalesce(received_at, created_at) <> d.email_received_at
                   offset 0)
          end
    order by at desc
    fetch first (:limit) rows with ties
), exceptional as ( -- few enough to be read in any order
    select p.*
    from ((select event_id from delivery_report where :state in ('BOUNCED', 'DISCARDED') and kind in ('BOUNCED', 'FAILED')
           union all
           select event_id from processed_event where :state = 'PRUNED' and state = 'UNSENT'
           except
           select event_id from dead_letter where :state in ('BOUNCED', 'DISCARDED', 'PRUNED') and event_id is not null)
          union all
          select event_id from processed_event where :state = 'ERASED' and closed_at is not null) few
    cross join lateral (
        select event_id, order_id, coalesce(type, 'id.kabar.OrderPaid.v1') as type, coalesce(received_at, created_at) as at
        from processed_event
        where event_id = few.event_id
        offset 0) p
    where :actor in ('ANY', 'NOBODY')
      and type = any(cast(:types as text[]))
      and at >= :since and (at, p.event_id) < (:before, :beforeId)
), unreadable as materialized (
    select order_id from dead_letter where email_received_at is null and state = 'OPEN'
), not_received as ( -- known only from order-service's event feed
    select newest.*
    from (values ('UNPUBLISHED', 'WAITING'), ('UNREAD', 'WAITING'), ('MISSING', 'MISSING')) as wanted (status, state)
    cross join lateral (
        select event_id, order_id, type, occurred_at as at, wanted.state
        from expected_event x
        where pending and status = wanted.status
          and occurred_at between :since and :before
          and (occurred_at < :before or event_id < :beforeId)
          and (:anyKind or type = any(cast(:types as text[])))
          and (:actor <> 'PERSON' or order_id = any(array(select order_id from unreadable)))
          and (select status from expected_event_status(x.event_id)) is null
        order by at desc
        fetch first (:limit) rows with ties) newest
    where (:actor in ('ANY', 'KABAR') or (:actor = 'PERSON' and exists (select from unreadable)))
      and :state in ('ANY', wanted.state)
)
select distinct on (at, event_id) *,
       (expected_state is not null and order_id = any(array(select order_id from unreadable))) is true as order_has_unreadable
from (select *, null as expected_state from in_ledger
      union all select *, null from in_inbox
      union all select *, null from dead_lettered
      union all select *, null from exceptional
      union all select * from not_received) candidates
order by at desc, event_id desc, type
limit :limit
