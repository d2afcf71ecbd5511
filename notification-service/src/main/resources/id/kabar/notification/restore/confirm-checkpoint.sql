-- Permits claims again, unless the checkpoint or the server has changed since the verification read them.
update ledger_checkpoint
set server = :server,
    position = greatest(position, 1), -- so that Kafka has a copy before the first send
    restarted_at = greatest(restarted_at, case when :mayHaveLost then now() + cast(:skew as interval) end),
    doubt_provider = case
        when provider <> :providerInUse then 'unknown'
        -- events of an earlier loss can still arrive
        when doubt_provider <> :providerInUse and lost_until > now() - cast(:keyWindow as interval) then 'unknown'
        else :providerInUse
    end
where position = :position and coalesce(server, '') = :verified and ledger_server() = :server
