select revision, completed_on, ledger_server() || '/' || coalesce(extract(epoch from rewound_at), 0) as database,
       coalesce(rewound_at > created_at, false) as rewound, next_cursor, orders_restored_at
from corrected_order_state, ledger_checkpoint
