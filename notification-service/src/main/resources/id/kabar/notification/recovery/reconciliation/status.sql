select r.covered_from, r.succeeded_at, r.recovered_at, r.problem, r.failed_after_feed, c.rewound_at, o.wanted_at is not null as reads_outcomes,
  coalesce(r.succeeded_at, r.covered_from) < now() - interval '2 minutes' as stale
from reconciliation r, ledger_checkpoint c, outcome_recovery o
-- Each table has one row and may never be analyzed. Without a limit, the estimated cost would start the JIT compiler.
limit 1
