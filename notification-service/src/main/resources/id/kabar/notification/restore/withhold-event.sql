-- An event without a payload is sent when the shop reports it again, unless the ledger may have lost its email.
with event as materialized (
    select occurred_at,
           case when in_doubt then occurred_at end as unknown_since,
           case when in_doubt then 'unknown' end as unknown_provider
    from cast(:occurredAt as timestamptz) as occurred_at,
         lateral (select length(cast(:payload as bytea)) > 0
                         or exists (select from possibly_sent_since(:event, occurred_at, missing => true)) as in_doubt) c
), doubted as (
    update processed_event
    set (unknown_since, unknown_provider) = (select unknown_since, unknown_provider from event)
    where event_id = :event and state = 'UNSENT' and (select unknown_since is not null from event)
    returning true
)
select count(open_dead_letter(
           :event, :order, 'OUTCOME_UNKNOWN', :detail, attempts => 0,
           first_failed_at => now(), last_failed_at => now(), reopen => false,
           record_key => convert_to(cast(:order as text), 'UTF8'), payload => :payload, headers => cast(:headers as json)))
from event
where exists (select from doubted)
   or add_to_ledger(:event, :order, :type, occurred_at => occurred_at, failed_at => now(),
                    unknown_since => unknown_since, unknown_provider => unknown_provider)
