-- Whether the provider that may have accepted an email would still recognize its idempotency key.
-- key_windows maps each provider that supports keys to the time for which that holds. Attempts of 0.1.0 name no provider.
create function idempotency_key_is_valid(unknown_since timestamptz, unknown_provider text, key_windows json)
returns boolean language sql stable
return coalesce(unknown_since > now() - cast(key_windows ->> coalesce(unknown_provider, '') as interval), false);
