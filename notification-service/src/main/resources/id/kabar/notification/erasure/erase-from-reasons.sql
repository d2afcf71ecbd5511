with letters as (
    update dead_letter_audit
    set reason = regexp_replace(reason, :pattern, 'erased', 'g')
    where reason ~ :pattern
), replays as (
    update replay_job
    set reason = regexp_replace(reason, :pattern, 'erased', 'g')
    where reason ~ :pattern
), emails as (
    update resend
    set reason = regexp_replace(reason, :pattern, 'erased', 'g')
    where reason ~ :pattern
), orders as (
    update provider_audit
    set reason = regexp_replace(reason, :pattern, 'erased', 'g')
    where reason ~ :pattern
)
update provider
set manual_reason = regexp_replace(manual_reason, :pattern, 'erased', 'g')
where manual_reason ~ :pattern
