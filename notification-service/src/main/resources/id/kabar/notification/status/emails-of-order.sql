-- After a failover of order-service, an event may be stored under another order id.
-- A dead letter can outlive its ledger row; its type is then that of its event.
select event_id, coalesce(i.type, p.type, o.type, :receipt) as type, coalesce(i.copy_of, p.copy_of) as copy_of,
       coalesce(p.paid_at, i.occurred_at) as occurred_at,
       coalesce(p.origin_at, i.origin_at, d.origin_at) as published_at,
       coalesce(p.origin_partition, i.origin_partition, d.origin_partition) as origin_partition,
       coalesce(p.origin_offset, i.origin_offset, d.origin_offset) as origin_offset,
       least(p.received_at, i.since, p.created_at, d.first_failed_at, r.at) as received_at,
       (select status from email_status(event_id)) as status,
       i.due_at, coalesce(p.state = 'SENDING', false) as sending,
       i.copy_of is null and (
           exists (select from inbox e
                   where e.order_id = i.order_id and e.copy_of is null and coalesce(e.sequence, 1) < i.sequence)
           or (i.follows is not null and p.state is null and i.due_at > i.since)) as blocked,
       p.created_at as first_claimed_at, p.sent_at, p.provider, p.provider_message_id as message_id, p.closed_at as erased_at,
       r.at as resent_at, r.original_id, r.operator, r.reason, r.recipient, r.redirected,
       is_resent(event_id) as superseded,
       case when d.state = 'DISCARDED' then d.expired_at end as expired_at,
       p.unknown_since is not null or (d.expired_at is not null and p.state is null) as outcome_unknown, -- or is pruned
       p.overridden_unknown_since is not null as repeated_in_doubt,
       d.id is not null and may_have_lost_resend(event_id) as resend_may_be_lost,
       coalesce(p.attempts, 0) as attempts, p.recipient_hash, p.confirmed_by, p.warnings, p.sender_replaced is true as sender_replaced,
       exists (select from failed_call f where f.event_id = i.event_id and shared_at is not null) as refusal_shared,
       -- A resend discards what it replaces in its own transaction, so both have the same time.
       d.state is not distinct from 'DISCARDED' and exists (
           select from dead_letter_audit a
           where a.letter_id = d.id and a.action = 'DISCARD' and not exists (select from resend where at = a.at offset 0)
           offset 0) as discard_audited
from (select event_id from processed_event where order_id = :order or event_id = any(:events)
      union select event_id from inbox where order_id = :order or event_id = any(:events)
      union select event_id from dead_letter where (order_id = :order or event_id = any(:events)) and event_id is not null
      union select event_id from resend where order_id = :order or event_id = any(:events)) known
left join processed_event p using (event_id)
left join inbox i using (event_id)
left join dead_letter d using (event_id)
left join resend r using (event_id)
left join unnest(cast(:events as uuid[]), cast(:types as text[])) o (id, type) on o.id = coalesce(r.original_id, event_id)
order by r.at nulls first, coalesce(i.sequence, p.sequence, 1), copy_of nulls first, received_at
