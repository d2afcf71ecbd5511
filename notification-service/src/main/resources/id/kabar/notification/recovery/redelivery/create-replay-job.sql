-- The retention of a job counts from ended_at, the due time of its last dead letter.
insert into replay_job (kind, requested_by, reason, filter, per_second, state, letters, refused, refusals, ended_at)
values (:kind, :operator, cast(:reason as text), :filter, :perSecond, 'DONE', :letters, :refused,
        cast(:refusals as json), now() + cast(:length as interval))
returning id
