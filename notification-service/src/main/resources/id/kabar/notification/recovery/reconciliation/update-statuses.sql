-- Looks each row up by its id, and writes only those whose status changes.
with found as materialized (
  select e.event_id, coalesce((select status from expected_event_status(e.event_id)), e.otherwise) as status
  from json_to_recordset(cast(:events as json)) as e (event_id uuid, otherwise text)
), changed as materialized (
  select array_agg(event_id) as ids, jsonb_object_agg(event_id, status) as statuses
  from found
  where status <> :status
)
update expected_event
set status = (select statuses from changed) ->> event_id::text, status_at = now()
where event_id = any ((select ids from changed)::uuid[]) and status = :status
