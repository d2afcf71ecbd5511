-- Instances of version 0.1.0 may write this marker after the migration has run.
update processed_event
set state = 'ERASED', closed_at = sent_at, sent_at = null, provider_message_id = null
where provider_message_id = 'erased'
