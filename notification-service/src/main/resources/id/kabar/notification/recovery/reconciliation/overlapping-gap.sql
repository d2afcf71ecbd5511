select gap_from as "from", gap_to as "to"
from reconciliation
where gap_to >= cast(:from as timestamptz) and gap_from < cast(:to as timestamptz)
  and gap_found_at > now() - cast(:retention as interval)
