-- The filter of the operator API, which also selects by the types of a kind of email. A null argument matches everything.
drop function matching_dead_letters(text, text, uuid, timestamptz, timestamptz, bigint[]);

create function matching_dead_letters(
    with_cause text, in_state text, of_order uuid, of_types text[], since timestamptz, until timestamptz, ids bigint[])
returns table (id bigint, last_failed_at timestamptz) language sql stable as $$
    select id, last_failed_at
    from dead_letter d
    where (with_cause is null or cause = with_cause)
      and (in_state is null or state = in_state)
      and (of_order is null or order_id = of_order)
      -- Without a ledger row, the kind is unknown and matches no filter. Version 0.1.0 stored no type with its receipts.
      and (of_types is null or (
          select coalesce(p.type, 'id.kabar.OrderPaid.v1') from processed_event p where p.event_id = d.event_id) = any(of_types))
      and (since is null or last_failed_at >= since)
      and (until is null or last_failed_at < until)
      and (ids is null or id = any(ids))
$$;
