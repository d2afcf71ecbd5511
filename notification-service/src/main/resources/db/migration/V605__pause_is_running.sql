call lock_for_migration('provider_permission');

-- Whether an automatic pause with this end is in effect; null without an end. No pause lasts longer than the five
-- minutes of Pauses.MAX, so a much later end was written before the clock was set back.
create function pause_is_running(ends_at timestamptz, at timestamptz default now()) returns boolean language sql stable
return ends_at between at and at + interval '6 minutes';

create or replace view provider_permission as
select manual = 'FORCED' or (manual = 'AUTOMATIC' and not throttled and shut_until is null) as active,
       manual = 'AUTOMATIC' and not throttled and not pause_is_running(shut_until) as probe,
       manual <> 'PAUSED' as fallback
from provider,
     lateral (select coalesce(pause_is_running(throttled_until), false) as throttled) pause;
