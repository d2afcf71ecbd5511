-- The queue carries any kind of email. Rows written by 0.1.0 leave these columns null: they are receipts.
alter table inbox
    add column type        text,
    add column occurred_at timestamptz,
    add column sequence    integer, -- position among the order's events; null counts as 1
    add column follows     uuid,    -- the preceding event to wait for; the order's id if that event's id is unknown
    add column copy_of     uuid;    -- for the shop's copy: the customer's email

-- paid_at now holds the time of any event. The existing rows satisfy the wider constraint, so they are not scanned.
alter table processed_event
    add column type             text,
    add column sequence         integer,
    add column follows          uuid,
    add column copy_of          uuid,
    add column provider         text,        -- that accepted the email
    add column unknown_provider text,        -- that may have accepted it, as name or name@host; only with unknown_since
    add column unsent_claim     text,        -- equals owner until that claim may have reached a provider
    add column closed_at        timestamptz, -- when the state became ERASED
    drop constraint processed_event_state,
    add constraint processed_event_state check (state in ('SENDING', 'UNSENT', 'SENT', 'ERASED')) not valid;

alter table attempt add column provider text;

alter table resend add column original_id uuid; -- the event whose email was resent; null for the receipt

-- Which claims the shared sending state permits. No pause lasts six minutes: a later end was written before the clock was set back.
create view claim_permission as
select manual = 'FORCED' or (manual = 'AUTOMATIC' and not throttled and shut_until is null) as active,
       manual = 'AUTOMATIC' and not throttled and shut_until not between now() and now() + interval '6 minutes' as probe,
       manual <> 'PAUSED' as fallback
from provider,
     lateral (select coalesce(throttled_until between now() and now() + interval '6 minutes', false) as throttled) pause;
