insert into dead_letter_audit (operator, action, letter_id, filter, count, reason, job_id)
values (:operator, :action, cast(:deadLetter as bigint), cast(:filter as text), :count, cast(:reason as text), cast(:job as bigint))
