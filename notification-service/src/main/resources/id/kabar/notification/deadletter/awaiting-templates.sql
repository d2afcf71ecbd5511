-- These can wait for years, so their status is looked up only once their templates exist.
select id, coalesce(email_type, 'id.kabar.OrderPaid.v1') as type, last_failed_at
from dead_letter
where state = 'OPEN' and cause = 'UNEXPECTED' and reason = 'TEMPLATES_MISSING'
  and last_failed_at + least(redrives, 60) * interval '10 seconds' <= now() -- another instance may still lack the files
