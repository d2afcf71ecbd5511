-- A recovered or early correction keeps the time of its row. /corrected-orders also lists it by this time, at which it
-- was applied, because notification-service never returns to an earlier page.
alter table address_confirmation add column recovered_at timestamptz;
create index address_confirmation_recovered on address_confirmation (recovered_at) where recovered_at is not null;
