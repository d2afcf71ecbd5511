-- May this email have been sent although the ledger has no record of it? If so, returns one row: the earliest time of
-- that send, at which the idempotency key's window starts. Returns a table, so that it is inlined.
--
--   missing         Kafka has lost the event, and so may have lost the latest checkpoint too
--   reported_at     the shop's own time, which is evidence only before a declared restore
--   taken_at        no server applied the event's row earlier
--   recovered_from  the same by the shop's clock, for a row that order-service had lost
--
-- A report that is known under another event id needs no times; see withhold_repeated_report.
create function possibly_sent_since(
    event uuid, occurred_at timestamptz, missing boolean default false,
    reported_at timestamptz default null, taken_at timestamptz default null, recovered_from timestamptz default null)
returns table (since timestamptz) language sql stable
begin atomic
    -- An earlier installation derived other event ids, so no idempotency key is valid.
    select case when recovered_from is not null
                     and least(taken_at, recovered_from) < (select covered_from from reconciliation where only_row)
                then 'epoch' else earliest.at end
    from ledger_checkpoint, first_occurrence(event, least(
             occurred_at, taken_at, recovered_from, case when reported_at <= restore_declared_at then reported_at end)) earliest
    where only_row and earliest.at <= case
        when recovered_from is null then greatest(lost_until, case when missing then restarted_at end)
        -- A lost row was applied before. Only a ledger that is known to be whole since then shows that it was not mailed.
        when taken_at is null or server is distinct from ledger_server() then 'infinity'
        else greatest(lost_until, restarted_at, (select covered_from from reconciliation where only_row),
                      now() - interval '7 days') -- older records may have been pruned
    end;
end;

-- For a complete copy of a stopped service's database that starts with a new Kafka. Its unsent emails are sent normally.
create function declare_move() returns void language sql as $$
    update public.ledger_checkpoint set server = 'moved'
$$;
