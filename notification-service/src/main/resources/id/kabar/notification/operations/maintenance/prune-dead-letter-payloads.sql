update dead_letter
set payload = null
where id = any(array(
    select id from dead_letter
    where settled_at < now() - cast(:retention as interval)
      and payload is not null
      and dead_letter_offset is not null
    order by settled_at
    limit :batch))
