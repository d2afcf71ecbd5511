-- A dead letter has only the reason of its latest failure.
alter table attempt add column reason text;
