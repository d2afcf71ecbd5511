-- An unknown outcome is kept until its dead letter is discarded: without the row, a late replay could send a duplicate.
delete from processed_event
where state <> 'SENDING' and event_id = any(array(
    (select event_id from processed_event p
     where state = 'SENT' and sent_at < now() - cast(:retention as interval)
       -- After a restore, Kafka's record can be much newer than the send.
       and (provider_message_id <> '' or created_at < now() - cast(:retention as interval))
       -- Only this row shows that a bounce concerns the shop's copy, or an email that may have arrived nevertheless.
       and (num_nonnulls(copy_of, overridden_unknown_since) = 0
            or not exists (select from dead_letter where event_id = p.event_id offset 0))
     order by sent_at
     limit :batch)
    union all
    (select event_id from processed_event
     where closed_at < now() - cast(:retention as interval)
     order by closed_at
     limit :batch)
    union all
    (select event_id from processed_event p
     where state = 'UNSENT' and last_failed_at < now() - cast(:retention as interval)
       and not exists (select from inbox where event_id = p.event_id offset 0)
       and not exists (
           select from dead_letter where event_id = p.event_id and state in ('OPEN', 'REPLAYED') offset 0)
       and (unknown_since is null or exists (
           select from dead_letter where event_id = p.event_id and state = 'DISCARDED' offset 0))
     order by last_failed_at
     limit :batch)))
