-- Only versions up to 0.5.0 use these objects, and those versions no longer run on this schema.
drop view claim_permission, dead_letter_today;

drop function
    attachment_bytes(bytea, text, jsonb),
    claim_emails(uuid[], text, interval, text),
    dead_letter_overview(integer, integer, interval, interval, json),
    is_branded_email(text, bytea),
    message_bytes(bytea),
    move_to_dead_letters(processed_event, text, text, boolean),
    reason_of_older_version(text, text);

drop index inbox_by_expiry, inbox_large_due, inbox_ordinary_due, inbox_secret_due;
