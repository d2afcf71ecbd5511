-- An email waits for an unreadable outbox for as long as its idempotency key is valid.
create or replace function waits_for_restored_outcome(unknown_since timestamptz, unknown_provider text, key_windows json) returns boolean
language plpgsql stable as $$
begin
    -- After a restore, the email would be repeated under its idempotency key. It waits for the outcome in its row of
    -- the shop's outbox, which may say that it was discarded.
    return unknown_since <= (select wanted_at from outcome_recovery where only_row)
           and idempotency_key_is_valid(unknown_since, unknown_provider, key_windows);
end $$;
