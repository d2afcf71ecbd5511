-- Configures a dedicated session of the relay.
select set_config('idle_in_transaction_session_timeout', ?, false),
  set_config('statement_timeout', ?, false),
  -- The outbox is empty most of the time, and a plan made for an empty table would read a full one
  -- whole. So only index scans are allowed, and plans are made once.
  set_config('enable_seqscan', 'off', false),
  set_config('enable_bitmapscan', 'off', false),
  set_config('enable_sort', 'off', false),
  set_config('plan_cache_mode', 'force_generic_plan', false),
  -- Each bucket occurs once per statement, so a cached result is never used.
  set_config('enable_memoize', 'off', false),
  set_config('jit', 'off', false),
  -- If a database crash undoes a commit, its events are published again, in order, as after a
  -- crash of the relay.
  set_config('synchronous_commit', 'off', false)
