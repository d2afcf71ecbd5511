-- What was wrong with an email that was sent, one warning per line. They name fields, never values.
alter table processed_event add column warnings text;
