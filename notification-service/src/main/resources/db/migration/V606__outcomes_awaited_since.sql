-- Since when emails wait for the outcomes in the shop's outbox, or null if they do not. An unreadable outbox delays
-- them for at most an hour.
create function outcomes_awaited_since() returns timestamptz language sql stable
return (select wanted_at from outcome_recovery where wanted_at > now() - interval '1 hour');

create or replace function waits_for_restored_outcome(unknown_since timestamptz, unknown_provider text, key_windows json) returns boolean
language plpgsql stable as $$
begin
    -- After a restore, the email would be repeated under its idempotency key. It waits for the outcome in its row of
    -- the shop's outbox, which may say that it was discarded.
    return unknown_since <= outcomes_awaited_since()
           and idempotency_key_is_valid(unknown_since, unknown_provider, key_windows);
end $$;
