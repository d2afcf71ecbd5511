-- Checks the match again, because the email may have been sent since.
update delivery_report
set event_id = :event, evidence = :evidence
where id = :id and num_nulls(event_id) = 1
  and (:evidence or exists (select from report_match where id = :id and event_id = :event offset 0))
