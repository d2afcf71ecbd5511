package id.kabar.orders.erasure;

/** The statements of {@link Erasures}. */
final class ErasureSql {

  static final String ORDERS_OF =
      """
      select id::text, created_at, status
      from orders
      where lower(customer_email) in (:customer)
      """;

  private static final String WITHOUT_CUSTOMER =
      """
      set payload = ((payload::jsonb || '{"customerEmail": "erased@kabar.invalid"}') - 'customerName')::json
      where aggregate_id = any(:orders)
        and payload ->> 'customerEmail' <> 'erased@kabar.invalid'
      """;

  static final String WAITING_EVENTS = "update outbox_event\n" + WITHOUT_CUSTOMER;

  static final String REPLAYED_EVENTS = "update outbox_replay_event\n" + WITHOUT_CUSTOMER;

  /** They were sent, and are not sent again. None is older than its order. */
  static final String PUBLISHED_EVENTS =
      """
      update outbox_archive
      set payload = null
      where aggregate_id = any(:orders)
        and payload is not null
        and published_at >= :since
      """;

  /** The answer stays, as a repeated request must not take effect again. */
  static final String ANSWERS =
      """
      update idempotent_answer
      set body = convert_to(
        regexp_replace(
          regexp_replace(
            convert_from(body, 'UTF8'), '"customerEmail":"([^"\\\\]|\\\\.)*"', '"customerEmail":"erased@kabar.invalid"', 'g'),
          '"customerName":"([^"\\\\]|\\\\.)*"', '"customerName":null', 'g'),
        'UTF8')
      where exists (
        select from unnest(:customer) c where strpos(lower(convert_from(body, 'UTF8')), '"customeremail":"' || c || '"') > 0)
      """;

  /** What operators have typed. */
  static final String REASONS =
      """
      with reasons as (
        update outbox_replay
        set reason = regexp_replace(reason, :pattern, 'erased', 'gi')
        where reason ~* :pattern
      )
      update outbox_audit
      set reason = regexp_replace(reason, :pattern, 'erased', 'gi')
      where reason ~* :pattern
      """;

  /** After the events, which are found by the orders' old address. */
  static final String ORDERS =
      """
      update orders
      set customer_email = 'erased@kabar.invalid', customer_name = null, version = version + 1
      where lower(customer_email) in (:customer)
      returning id::text, created_at, status
      """;

  private ErasureSql() {}
}
