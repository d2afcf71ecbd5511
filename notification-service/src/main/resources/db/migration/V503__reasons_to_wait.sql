-- Two reasons for which claim.sql postpones an email.

create function needs_primary_provider(
    fallback json, has_files boolean, branded boolean, is_message boolean, unknown_since timestamptz, unknown_provider text)
returns boolean
language sql immutable as $$
    -- The fallback provider cannot send all of the email, or another provider may have accepted it.
    select has_files and not (fallback ->> 'attachments')::boolean
           or case when unknown_since is not null then unknown_provider is distinct from fallback ->> 'identity'
                   else branded and not (fallback ->> 'brands')::boolean or is_message and not (fallback ->> 'messages')::boolean
              end
$$;

create function waits_for_restored_outcome(unknown_since timestamptz, unknown_provider text, key_windows json) returns boolean
language plpgsql stable as $$
begin
    -- After a restore, the email would be repeated under its idempotency key. It waits up to an hour for the outcome
    -- in its row of the shop's outbox, which may say that it was discarded.
    return unknown_since <= (select wanted_at from outcome_recovery where wanted_at > now() - interval '1 hour')
           and idempotency_key_is_valid(unknown_since, unknown_provider, key_windows);
end $$;
