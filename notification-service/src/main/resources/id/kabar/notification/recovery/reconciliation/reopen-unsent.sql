update expected_event
set status = 'DEAD_LETTER', status_at = now()
where status = 'SENT' and event_id = any (array(
    (select event_id from dead_letter where state = 'OPEN' and cause = 'NOT_SENT_BY_PROVIDER' order by event_id)
    except -- saves a look-up for each that is reopened already
    select event_id from expected_event where pending and status = 'DEAD_LETTER'
    order by event_id))
