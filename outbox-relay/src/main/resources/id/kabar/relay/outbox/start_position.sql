-- The position after which the due events of bucket b lie: its watermark, unless a rejected event
-- has left the bucket since, or is due again.
select case
  when b.released = (?::bigint[])[b.bucket + 1] -- the counts for which the watermarks hold
    and not (
      -- Usually no bucket has a retry, which one look-up shows for all of them.
      (select true from outbox_event
        where due_at is not null and parked_at is null
        order by bucket + 0 limit 1) is not null
      and exists (
        select from outbox_event retried
        where retried.bucket + 0 = b.bucket and retried.parked_at is null
          and retried.due_at <= now()))
  then (?::bigint[])[b.bucket + 1] -- the watermarks
  else 0 end as position
offset 0
