-- What has become of an email: QUEUED, SENT, DEAD_LETTER, DISCARDED or ERASED; null if nothing is stored about it.
-- The ledger decides first, then the inbox, then the dead letter. Reconciliation and the order's history both use this.
-- It returns a table of one row, because the planner does not inline a scalar function that has subqueries.
create function email_status(email uuid) returns table (status text) language sql stable as $$
    select coalesce(
        (select case
             when p.state = 'ERASED' or p.provider_message_id = 'erased' then 'ERASED' -- the marker of 0.1.0
             when p.state = 'SENDING' then 'QUEUED'
             -- An email that the provider accepted and then did not send needs an operator. A bounced one was sent.
             when p.state = 'SENT' then coalesce(
                 (select case when d.cause <> 'NOT_SENT_BY_PROVIDER' then null
                              when d.state = 'OPEN' then 'DEAD_LETTER'
                              when d.state = 'DISCARDED' then 'DISCARDED'
                         end
                  from dead_letter d where d.event_id = p.event_id limit 1),
                 'SENT')
         end
         from processed_event p where p.event_id = email),
        (select 'QUEUED' from inbox i where i.event_id = email),
        (select case d.state when 'DISCARDED' then 'DISCARDED' when 'RESOLVED' then 'SENT' else 'DEAD_LETTER' end
         from dead_letter d where d.event_id = email limit 1))
$$;

-- An expected event has the status of its email, unless it never arrived and a resend has replaced it.
create function expected_event_status(event uuid) returns table (status text) language sql stable as $$
    select coalesce(
        (select status from email_status(event)),
        (select 'DISCARDED'
         from expected_event x
         where x.event_id = event and exists (
             select from resend r
             where r.order_id = x.order_id
               and coalesce(r.original_id = x.event_id, x.type = 'id.kabar.OrderPaid.v1') -- no original id: the receipt
             offset 0)))
$$;
