-- 0.1.0 recorded the email of an erased customer as sent, with the message id "erased".
update processed_event
set state = 'ERASED', closed_at = sent_at, sent_at = null, provider_message_id = null
where provider_message_id = 'erased';

create index processed_event_closed_by_age on processed_event (closed_at) where closed_at is not null;
