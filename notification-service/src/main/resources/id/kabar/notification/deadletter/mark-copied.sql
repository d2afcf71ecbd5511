-- A dead letter that has failed again in the meantime needs another copy.
update dead_letter d
set dead_letter_partition = copy.partition, dead_letter_offset = copy."offset"
from json_to_recordset(cast(:copies as json))
    as copy (id bigint, failed_at timestamptz, partition integer, "offset" bigint)
where d.id = copy.id
  and d.last_failed_at = copy.failed_at
