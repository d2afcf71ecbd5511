package id.kabar.orders.order;

import id.kabar.orders.values.customer.CustomerSql;

/** The native queries of {@link Orders}. */
final class OrderSql {

  // A unique violation would abort the transaction, which may still have to store its response.
  static final String LOCK_NUMBER =
      """
      select exists (select from latest_correction where order_number = :orderNumber and address is not null)
          or exists (select from repeated_erasure where :orderNumber = any(order_numbers))
      from pg_advisory_xact_lock(hashtextextended('order_number ' || :orderNumber, 0))
      """;

  static final String EVENT_ID_NAMESPACE =
      """
      select id
      from event_id_namespace
      """;

  // Materialized, so that the planner does not walk the primary key of all orders to avoid a sort.
  static final String NEWEST_OF_CUSTOMER =
      """
      with of_customer as materialized (
        select *
        from orders
        where
      """
          + CustomerSql.HAS_ADDRESS
          + """
      )
      select *
      from of_customer
      where status = coalesce(cast(:status as text), status) and id < :before
      order by id desc
      limit :limit
      """;

  private OrderSql() {}
}
