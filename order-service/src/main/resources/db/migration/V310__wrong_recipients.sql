-- A report has only the problem of its latest attempt. This is true if another of its rows may have failed for more than its recipient.
alter table rejected_report add column has_other_errors boolean not null default false;

update rejected_report r
set has_other_errors = true
where exists (select from rejected_row l where l.report_id = r.id and l.attempts < r.attempts);

-- An email whose recipient is its only error is routine: it starts no incident, and support may dismiss it.
alter table rejected_report add column wrong_recipient boolean not null generated always as (
    kind = 'email' and not has_other_errors
    and problem::jsonb @> '{"status": 400, "errors": [{"field": "to"}]}'
    and jsonb_path_query_array(problem::jsonb, '$.errors[*].field') <@ '["to"]') stored;
