package id.kabar.orders.order;

/** Every statement on the orders; the erasure of a customer has its own. */
final class OrderSql {

  // version is for releases that compare it at each change.
  static final String ADD =
      """
      insert into orders (id, version, customer_email, total_amount, currency, customer_locale, customer_name, status, created_at)
      values (:id, 0, :customerEmail, :totalAmount, :currency, :customerLocale, :customerName, :status, :createdAt)
      """;

  static final String FIND =
      """
      select *
      from orders
      where id = :id
      """;

  // Of two changes at once the second waits for the first, and finds nothing to change.
  static final String CHANGE =
      """
      update orders
      set status = :status, paid_at = :paidAt, version = version + 1
      where id = :id and status = 'PENDING'
      returning *
      """;

  static final String NEWEST =
      """
      select *
      from orders
      where id < :before
      order by id desc
      limit :limit
      """;

  static final String NEWEST_OF_STATUS =
      """
      select *
      from orders
      where status = :status and id < :before
      order by id desc
      limit :limit
      """;

  static final String NEWEST_OF_CUSTOMER =
      """
      select *
      from orders
      where lower(customer_email) in (:customer)
        and (cast(:status as text) is null or status = cast(:status as text))
        and id < :before
      order by id desc
      limit :limit
      """;

  private OrderSql() {}
}
