-- The open dead letters for which EmailFacts.mayHaveArrived holds; the model checks that the two agree.
select count(*)
from dead_letter d
left join processed_event p using (event_id)
where d.state = 'OPEN' and p.sent_at is null and (p.unknown_since is not null or d.cause = 'OUTCOME_UNKNOWN')
  and d.id between :first and :last
