select count(*)
from matching_dead_letters(
    cast(:cause as text), cast(:state as text), cast(:orderId as uuid), cast(:types as text[]),
    cast(:since as timestamptz), cast(:until as timestamptz), cast(:ids as bigint[]), cast(:copies as boolean))
