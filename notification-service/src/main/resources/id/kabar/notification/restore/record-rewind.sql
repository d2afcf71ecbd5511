-- A reliable copy is also the time of the last send: later events cannot have been sent.
-- Without one, the position advances to now, so that a second return to the same backup is detected.
-- declare_restore has already stored the end of the lost period, if its time is later than the last rewind.
update ledger_checkpoint
set position = greatest(position, :copy, case when not :reliable then (extract(epoch from now()) * 1000000)::bigint end),
    rewound_at = now(),
    restore_declared_at = case when :declared and not dated then now() else restore_declared_at end,
    lost_until = greatest(lost_until, case when not dated then
      least(now(), case when :reliable then to_timestamp(:copy / 1000000.0) end) + cast(:skew as interval) end)
from (select (:declared and restore_declared_at > coalesce(rewound_at, '-infinity')) is true as dated from ledger_checkpoint) c
