-- Claims emails as the function with five arguments does. Only version 0.11.0 passes older_version and reads
-- former_bodies, so the release after 0.12.0 can move that function's body here and drop both.
create function claim_emails(events uuid[], claim text, lifetime interval, sending_through text)
    returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint, sender_form text)
    language plpgsql as $$
begin
    return query
    select c.event, c.unknown_since, c.unknown_provider, c.unknown_attempts, c.sender_form
    from claim_emails(events, claim, lifetime, sending_through, false) c;
end $$;
