-- Repeats V51 for the rows that an instance of 0.1.0 wrote after that migration.
update processed_event
set state = 'ERASED', closed_at = sent_at, sent_at = null, provider_message_id = null
where provider_message_id = 'erased';
