create index dead_letter_audit_of_filters on dead_letter_audit (at) where letter_id is null;

-- Blanks the operators' reasons for these dead letters, and returns their ids. A bulk action, which concerned several
-- orders, keeps its reason.
create function blank_reasons(ids bigint[]) returns bigint[] language plpgsql set enable_seqscan = off set jit = off as $$
declare
    summaries bigint[];
    jobs bigint[];
begin
    -- An action by a filter also has an entry without a dead letter. It has the same operator, reason and time.
    select array_agg(s.id), array_agg(s.job_id) into summaries, jobs
    from (select operator, action.reason, count(distinct d.id) as letters, min(at) as first_at, max(at) as last_at
          from (select letter_id, at, operator, reason from dead_letter_action where letter_id = any(ids)
                union all
                select (refusal ->> 0)::bigint, created_at, requested_by, reason
                from replay_job, json_array_elements(refusals) refusal
                where refused > 0) action
          join dead_letter d on d.id = letter_id
          where d.id = any(ids) and action.reason is not null
          group by operator, action.reason, coalesce(d.order_id::text, d.id::text)) own
    join dead_letter_audit s
      on s.letter_id is null and s.at between first_at - interval '1 minute' and last_at + interval '1 minute'
     and (s.operator, s.reason) = (own.operator, own.reason) and s.count <= own.letters;

    -- The jobs come first, because their reasons are being copied into the audit table.
    update replay_job set reason = null where id = any(jobs);
    update dead_letter_audit set reason = null
    where (id = any(summaries) or job_id = any(jobs) or (letter_id = any(ids) and filter is null)) and reason is not null;
    return ids;
end $$;
