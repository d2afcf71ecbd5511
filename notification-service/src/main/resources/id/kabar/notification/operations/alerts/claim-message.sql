-- The message that was tried longest ago goes first, so one that is always rejected blocks no other.
update incident
set post_after = now() + cast(:lifetime as interval)
where alert = (select alert from incident where message is not null order by post_after, alert limit 1)
  and not exists (select from incident where post_after > now()) -- a pause applies to the whole webhook
  and message is not null and post_after <= now() -- checked again after waiting for a concurrent claim
returning alert, message as text, not open as resolves
