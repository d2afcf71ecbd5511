-- Returns dead letters to the inbox with staggered due times. Skips dead letters locked by another transaction. An
-- operator's replay does not wait for a missing predecessor.
with paced as materialized (
    select d.*, place, now() + (row_number() over (order by place) - 1) * cast(:interval as interval) as due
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
), listed as (
    insert into replay_item (job_id, position, letter_id, due_at)
    select cast(:job as bigint), place, id, due
    from paced
    where cast(:job as bigint) is not null
), audited as (
    -- Without a job, the replay cannot be cancelled. ReplayAudit audits the items of a job.
    insert into dead_letter_audit (operator, action, letter_id, filter, count, reason)
    select :operator, case when :kind = 'REPLAY' then 'REPLAY' else 'REDRIVE' end,
           id, nullif(:filter, ''), 1, cast(:reason as text)
    from paced
    where cast(:job as bigint) is null
)
select replay_dead_letters(array(select id from paced), :kind, (select jsonb_object_agg(id, due) from paced)),
       array(select event_id from paced where :story order by place) as event_ids, -- for the log
       array(select order_id from paced where :story order by place) as order_ids
