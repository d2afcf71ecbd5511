select * from (
    select at, operator, action, reason, job_id as job
    from dead_letter_action
    where letter_id = :id
    order by at desc
    limit :limit
) latest
order by at
