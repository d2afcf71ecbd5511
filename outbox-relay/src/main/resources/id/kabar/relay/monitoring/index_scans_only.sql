-- A plan cached while the outbox was empty would scan the whole table for each bucket after a
-- burst. The settings end with the transaction, because the connection is shared.
select set_config('enable_seqscan', 'off', true),
  set_config('enable_bitmapscan', 'off', true),
  set_config('enable_sort', 'off', true),
  set_config('jit', 'off', true),
  set_config('statement_timeout', '10s', true)
