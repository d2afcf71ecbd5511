-- The list is complete up to next_since. Without it, as after an upgrade, the whole list is requested.
-- orders_restored_at is the restore of orders that this cursor follows.
alter table corrected_order_state add column next_since timestamptz, add column orders_restored_at timestamptz;

create table corrected_order_task (
    id bigint generated always as identity,
    kind text not null check (kind in ('ERASURE', 'CORRECTION', 'FORMER_ADDRESS')),
    subject uuid not null,
    former_address json,
    repeat_until timestamptz default now() + interval '2 minutes',
    primary key (kind, id)
) with (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0);

-- Triggers, so that what 0.9.0 writes is covered too.
create function queue_new_erasure() returns trigger language plpgsql as $$
begin
    insert into corrected_order_task (kind, subject) values ('ERASURE', new.order_id);
    return null;
end $$;

create function queue_erasure_of_dead_letter() returns trigger language plpgsql set enable_seqscan = off as $$
begin
    insert into corrected_order_task (kind, subject)
    select 'ERASURE', order_id
    from corrected_order
    where order_id = any(array[new.order_id, new.event_id, requested_email_id(new.payload)]) and erased;
    return null;
end $$;

create trigger queue_erasure after insert or update of order_id, event_id, state, payload on dead_letter
for each row when (new.state = 'OPEN' or new.payload is not null) execute function queue_erasure_of_dead_letter();

create trigger queue_erasure after insert or update on corrected_order
for each row when (new.erased) execute function queue_new_erasure();

insert into corrected_order_task (kind, subject)
select 'ERASURE', order_id
from corrected_order
where erased and order_id in (
    select unnest(array[order_id, event_id, requested_email_id(payload)]) from inbox
    union all
    select unnest(array[order_id, event_id, requested_email_id(payload)]) from dead_letter
    where state = 'OPEN' or payload is not null);
