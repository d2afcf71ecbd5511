select revision, completed_on, ledger_server() || '/' || coalesce(extract(epoch from rewound_at), 0) as database,
       coalesce(rewound_at > created_at, false) as rewound
from corrected_order_state, ledger_checkpoint
