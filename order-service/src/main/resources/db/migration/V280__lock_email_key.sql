-- Serializes the transactions that may create an email. A unique violation would abort the transaction, which may still
-- have to store its response. In a function, the look-up gets its snapshot after the wait without a second round trip.
create function lock_email_key(its_kind text, its_key text, out namespace uuid, out taken boolean) language plpgsql as $$
begin
    perform pg_advisory_xact_lock(hashtextextended('email ' || its_kind || ' ' || its_key, 0));
    select id, exists (select from email_request where kind = its_kind and key = its_key)
    into namespace, taken
    from event_id_namespace;
end $$;
