-- A dead letter can outlive its ledger row. If the email then arrives again and fails or is discarded, the dead letter
-- moves to the email's new place in the list.
create or replace function place_dead_letter() returns trigger
language plpgsql set enable_seqscan = off as $$
declare
    email constant processed_event := (select p from processed_event p where event_id = new.event_id);
begin
    if email.event_id is not null then
        new.email_type := coalesce(email.type, 'id.kabar.OrderPaid.v1');
    end if;
    new.email_received_at := coalesce(email.received_at, email.created_at, new.email_received_at, new.first_failed_at);
    return new;
end $$;

create trigger move_dead_letter
    before update of state on dead_letter
    for each row when (new.event_id is not null and new.state in ('OPEN', 'DISCARDED'))
    execute function place_dead_letter();
