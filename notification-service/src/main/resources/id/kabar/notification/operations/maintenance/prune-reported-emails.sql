delete from reported_email
where report_key = any(array(
    select report_key from reported_email
    where received_at < now() - cast(:retention as interval)
    order by received_at
    limit :batch))
