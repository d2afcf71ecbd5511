package id.kabar.orders.order.correction;

/** The native queries of this package. */
final class CorrectionSql {

  static final String CORRECTION_WAS_APPLIED =
      """
      select exists (select 1 from applied_correction where order_id = :orderId and row_key = :rowKey)
      """;

  static final String MARK_CORRECTION_APPLIED =
      """
      insert into applied_correction (order_id, row_key)
      values (:orderId, :rowKey)
      on conflict do nothing
      """;

  static final String CORRECTION_IS_RESOLVED = "select correction_is_resolved(:number, :rowKey)";

  static final String CORRECTION_IS_OUTRANKED = "select correction_is_outranked(:number, :rowKey)";

  static final String ROW_IS_LATER =
      "select is_later(p[2], p[1], cast(:id as bigint), :createdMs) from row_position(:rowKey) p";

  static final String POSITION =
      """
      select coalesce(row_id, 0) || '@' || created_ms
      from latest_correction
      where order_number = :number and address is null
      """;

  static final String SET_POSITION =
      """
      update latest_correction
      set row_id = cast(:id as bigint), created_ms = :createdMs, row_key = cast(:earlyRow as text)
      where order_number = :number
      """;

  /** The payload names an order without a number by its id, by which an erasure finds the row. */
  static final String ADD_CHANGE =
      """
      insert into shop_change (type, order_number, payload)
      select 'kabar-correction', name, json_build_object('orderNumber', name, 'orderId', id, 'customerEmail', :address,
               'rowId', row_id, 'createdMs', coalesce(created_ms, 0), 'at', cast(:now as timestamptz), 'byShop', :byShop)
      from orders left join latest_correction using (order_number), coalesce(order_number, id::text) as name
      where id = :orderId
      """;

  /** Compares a request with other requests by time, and with a row by position. */
  static final String CORRECTED_AFTER =
      """
      select exists (select from address_confirmation where order_id = :orderId and requested_at > :at)
          or exists (select from latest_correction where order_number = :number and address is null
                       and not by_request and is_later(row_id, created_ms, cast(:id as bigint), :createdMs))
      """;

  /**
   * Keeps the newer of two early corrections. If both keys are {@code RowKey.ofLostRequest}, the
   * times of the requests decide.
   */
  static final String KEEP_EARLY =
      """
      insert into latest_correction as c (order_number, row_id, created_ms, address, reason, requested_by, applies_until, row_key)
      select :number, :id, :createdMs, :address, :reason, :requestedBy, now() + :waitMs * interval '1 millisecond', :rowKey
      where not exists (select from orders where order_number = :number)
      on conflict (order_number) do update
      set (row_id, created_ms, address, reason, requested_by, applies_until, row_key) =
          (:id, :createdMs, :address, :reason, :requestedBy, excluded.applies_until, :rowKey)
      where c.address is not null
        and case when c.row_key like '0@%' and excluded.row_key like '0@%'
                 then row_position(c.row_key) <= row_position(excluded.row_key)
                 else not is_later(c.row_id, c.created_ms, :id, :createdMs) end
      """;

  static final String EARLY =
      """
      select row_key, row_id, created_ms, address, reason, requested_by, applies_until > now() as in_time
      from latest_correction
      where order_number = :number and address is not null
      """;

  static final String TAKEN_BY_ORDERS =
      """
      update latest_correction
      set row_key = null
      where row_key = any(:rowKeys) and address is null
      returning row_id
      """;

  private static final String DELETE_EARLY =
      "delete from latest_correction where row_key is not null and address is not null and ";

  static final String FORGET_ROW = DELETE_EARLY + "row_key = :rowKey and order_number <> :except";

  /** As long as a failed row keeps its payload. */
  static final String PRUNE_EARLY = DELETE_EARLY + "applies_until < now() - interval '30 days'";

  /** A recovered row keeps its time, because a later correction by support may be lost too. */
  static final String CONFIRM_ADDRESS =
      """
      insert into address_confirmation as c (order_id, confirmed_at, superseded_rows, requested_at, recovered_at)
      select id, least(:now, case when :recovering then to_timestamp((row_position(:rowKey))[1] / 1000.0) end),
             case when cast(:rowKey as text) is null then failed_corrections(order_number) else '{}' end,
             case when cast(:rowKey as text) is null then cast(:now as timestamptz) end,
             case when :recovering then cast(:now as timestamptz) end
      from orders
      where id = :orderId
      on conflict (order_id) do update
      set confirmed_at = greatest(c.confirmed_at, excluded.confirmed_at),
          requested_at = greatest(c.requested_at, excluded.requested_at),
          recovered_at = coalesce(excluded.recovered_at, c.recovered_at),
          superseded_rows = c.superseded_rows || excluded.superseded_rows
      """;

  /** Older data has corrections without a row in {@code address_confirmation}. */
  static final String ADDRESS_STATES =
      """
      select "order",
             encode(sha256(convert_to(concat_ws(' ', n.id, "order", lower(customer_email)), 'UTF8')), 'hex') as digest,
             greatest(coalesce((select confirmed_at from address_confirmation where order_id = o.id),
                               (select max(corrected_at) from address_correction where order_id = o.id)),
                      (select erased_at from erased_order where order_id = o.id)) as confirmed_at,
             failed_corrections(order_number) <> '{}' as correction_failed
      from orders o, (select id from event_id_namespace limit 1) n, coalesce(o.order_number, o.id::text) as "order"
      where o.id = any(:ids)
      """;

  private CorrectionSql() {}
}
