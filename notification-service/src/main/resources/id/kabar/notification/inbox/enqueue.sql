-- The idempotent consumer: adds an email unless the inbox or the ledger has it.
-- The shop's copy is looked up by the id of its original. The functions, in schema.sql, matter only after a loss of data.
with arrived as materialized (
    select email.*, email as whole_row, ledger.state
    from json_populate_recordset(null::new_email, cast(:emails as json)) email
    left join lateral ( -- QueueStatements explains "offset 0"
        select state from processed_event where event_id = coalesce(email.copy_of, email.event_id) offset 0) ledger on true
    where not exists (select from inbox where event_id = coalesce(email.copy_of, email.event_id) offset 0)
      and (ledger.state is null or is_still_to_be_sent(email, ledger.state))
), added as (
    insert into inbox
        (event_id, order_id, since, due_at, type, occurred_at, sequence, follows, copy_of,
         origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
    select event_id, order_id, now(), now(), type, occurred_at, sequence, follows, copy_of,
           origin ->> 'topic', cast(origin ->> 'partition' as integer), cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
           decode(record_key, 'base64'), decode(payload, 'base64'), cast(headers as json)
    from arrived
    order by place
    on conflict (event_id) do nothing -- a duplicate in this batch, or in another instance's
    returning event_id
)
select (select count(*) from added) as added,
       case when :story then array(table added) end as added_ids, -- for the log
       account_for_lost_data(array(select whole_row from arrived), added => array(table added),
                             unsent => array(select event_id from arrived where state = 'UNSENT'),
                             repeated => array(select event_id from arrived where state = 'UNSENT' and repeats_lost_request(whole_row))) as withheld
