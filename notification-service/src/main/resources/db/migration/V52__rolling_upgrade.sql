-- During a rolling upgrade, instances of 0.1.0 share the inbox, and would dead-letter every email that is not a customer's
-- receipt. Their claims, which have no type, are skipped for such emails; a newer instance sends them.
create function complete_untyped_ledger_row() returns trigger
language plpgsql set enable_seqscan = off as $$
begin
    select type, sequence, follows, copy_of
    into new.type, new.sequence, new.follows, new.copy_of
    from inbox
    where event_id = new.event_id;
    if new.state = 'SENDING' and (new.type <> 'id.kabar.OrderPaid.v1' or new.copy_of is not null) then
        return null;
    end if;
    return new;
end $$;

create trigger complete_untyped_ledger_row
    before insert on processed_event
    for each row when (new.type is null and new.state <> 'SENT')
    execute function complete_untyped_ledger_row();
