-- Whether the ledger can be trusted, given its checkpoint and the highest position that the caller has seen.
create function ledger_status(verified_server text, stored bigint, seen bigint) returns text language sql stable
return case when stored < seen then 'UNVERIFIED'
            when verified_server is null then 'RECONCILIATION_OFF'
            when verified_server = ledger_server() then 'VERIFIED'
            else 'UNVERIFIED'
       end;

create or replace view ledger_state as
select ledger_status(server, position, 0) <> 'UNVERIFIED' as verified
from ledger_checkpoint
where only_row;

-- Returns the new position, or null unless the ledger is verified: one that went back would overtake the evidence.
create function advance_checkpoint(seen bigint, provider_in_use text) returns bigint language plpgsql as $$
declare
    advanced bigint;
begin
    update ledger_checkpoint
    set position = greatest(position + 1, (extract(epoch from now()) * 1000000)::bigint),
        provider = provider_in_use
    where ledger_status(server, position, seen) = 'VERIFIED'
    returning position into advanced;
    return advanced;
end $$;
