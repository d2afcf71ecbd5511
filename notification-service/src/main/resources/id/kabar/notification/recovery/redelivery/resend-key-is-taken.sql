select exists (select from processed_event where event_id = :key)
    or exists (select from inbox where event_id = :key)
    or exists (select from resend where event_id = :key)
    or exists (select from replay_request where key = :key)
