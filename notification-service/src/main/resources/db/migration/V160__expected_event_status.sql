-- The status of an expected event according to the ledger, the inbox and the dead letters; null if none has the event.
-- It returns a table of one row, because the planner does not inline a scalar function that has subqueries.
create function expected_event_status(event uuid) returns table (status text) language sql stable as $$
    select coalesce(
        (select case
             when p.state = 'ERASED' or p.provider_message_id = 'erased' then 'ERASED'
             when p.state = 'SENT' then coalesce(
                 (select case d.cause || ' ' || d.state
                      when 'NOT_SENT_BY_PROVIDER OPEN' then 'DEAD_LETTER'
                      when 'NOT_SENT_BY_PROVIDER DISCARDED' then 'DISCARDED' end
                  from dead_letter d where d.event_id = p.event_id limit 1),
                 'SENT')
             when p.state = 'SENDING' then 'QUEUED' end
         from processed_event p where p.event_id = event),
        (select 'QUEUED' from inbox i where i.event_id = event),
        (select case d.state when 'DISCARDED' then 'DISCARDED' when 'RESOLVED' then 'SENT' else 'DEAD_LETTER' end
         from dead_letter d where d.event_id = event limit 1),
        -- A resend has replaced an event that never arrived. is_resent applies only to emails that the ledger has.
        (select 'DISCARDED'
         from expected_event x
         where x.event_id = event and exists (
             select from resend r
             where r.order_id = x.order_id
               and coalesce(r.original_id = x.event_id, x.type = 'id.kabar.OrderPaid.v1') -- no original id: the receipt
             offset 0)))
$$;
