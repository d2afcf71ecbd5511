-- The jobs come first, in a statement of their own: their reasons are being copied into the audit table.
update replay_job set reason = regexp_replace(reason, :pattern, 'erased', 'g') where reason ~ :pattern;
update dead_letter_audit set reason = regexp_replace(reason, :pattern, 'erased', 'g') where may_contain_address(reason) and reason ~ :pattern;
update dead_letter set detail = regexp_replace(detail, :pattern, 'erased', 'g') where detail like '%@%' and detail ~ :pattern;
update attempt set detail = regexp_replace(detail, :pattern, 'erased', 'g') where detail like '%@%' and detail ~ :pattern;
update resend set reason = regexp_replace(reason, :pattern, 'erased', 'g') where reason ~ :pattern;
update provider_audit set reason = regexp_replace(reason, :pattern, 'erased', 'g') where may_contain_address(reason) and reason ~ :pattern;
update provider set manual_reason = regexp_replace(manual_reason, :pattern, 'erased', 'g') where manual_reason ~ :pattern
