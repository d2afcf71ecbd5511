update reconciliation
set (gap_from, gap_to, gap_found_at) = (
    select least(greatest(given_from, covered_from), case when is_current then gap_from end),
           greatest(given_to, case when is_current then gap_to end),
           now()
    from (select gap_found_at > now() - cast(:retention as interval) as is_current) c)
from (select cast(:from as timestamptz) as given_from, cast(:to as timestamptz) as given_to) given
where given_to >= covered_from
  and (gap_from <= greatest(given_from, covered_from) and gap_to >= given_to) is not true
