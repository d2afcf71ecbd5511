package id.kabar.orders.shopoutbox.erasure;

import id.kabar.orders.shopoutbox.table.ShopOutboxSql;

/** The statements of an erasure: first for Kabar's database, then for the shop's. */
final class RowErasureSql {

  /** The expired addresses stay until the erasure is finished, and are deleted with it. */
  static final String ADD =
      """
      with added as (
        insert into shop_erasure (id, digest, former_only) values (:id, :digest, :formerOnly)
      )
      update expired_address
      set erasure_id = :id
      where digest = any(:expired) and (erasure_id is null or not :formerOnly)
      """;

  /** With an age, because the shop's database has another clock. */
  static final String PENDING =
      """
      select id, digest, former_only, cast(extract(epoch from now() - requested_at) * 1000 as bigint) as age_ms
      from shop_erasure
      order by requested_at
      """;

  static final String ADDRESS_IDS = "select unnest(address_ids) from shop_erasure";

  static final String FINISH = "delete from shop_erasure where id = ?";

  /** A row names an order without a number by its id. */
  static final String ERASED_ORDERS =
      """
      select number
      from unnest(cast(:names as text[])) number,
           lateral (select id from orders where order_number = number
                    union all
                    select id from orders
                    where order_number is null
                      and id = case when number ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then number::uuid end
                    offset 0) o
      where exists (select from erased_order where order_id = o.id offset 0)
      """;

  /**
   * Takes each email as KIND/KEY. Has its ids as JSON if they may be derived from an erased former
   * address.
   */
  static final String EMAILS =
      """
      select email, exists (select from erased_order where order_id = e.id offset 0) as erased,
             case when concat((select former_emails from email_redirect where email_id = e.id),
                              (select former_emails from orders where id = e.order_id)) like '%@kabar.invalid%'
                  then json_build_array(id, event_id) end as ids
      from unnest(cast(:names as text[])) email,
           lateral (select * from email_request
                    where kind = split_part(email, '/', 1) and key = substring(email from '/(.*)') offset 0) e
      """;

  /** A redirected email comes before its order. */
  static final String OWNER =
      """
      select 1 as rank, id::text as salt, e.recipient as address, former_emails
      from email_redirect join email_request e on id = email_id
      where kind = split_part(cast(:email as text), '/', 1) and key = substring(cast(:email as text) from '/(.*)')
      union all
      select 2, order_number, customer_email, coalesce(former_emails, '{}')
      from orders
      where order_number = cast(:number as text)
      order by rank
      limit 1
      """;

  /** A retry may have given the row another payload, which has now expired too. */
  static final String KEEP_EXPIRED =
      """
      delete from expired_address where row_key = :row and erasure_id is null;
      insert into expired_address (row_key, order_number, creates_order, digest)
      select :row, :number, :createsOrder, unnest(cast(:digests as text[]))
      where not exists (select from orders where order_number = :number)
      on conflict do nothing
      """;

  static final String EXPIRED =
      "select row_key, order_number, creates_order, digest from expired_address e";

  /**
   * Without the orders that another expired row gives another address: it may be a second
   * customer's report, or with {@code formerOnly} a correction.
   */
  static final String EXPIRED_OF_ERASURE =
      EXPIRED
          + """
       where erasure_id = :id
        and not exists (select from orders where order_number = e.order_number)
        and not exists (
          select from expired_address
          where order_number = e.order_number and (:formerOnly or (creates_order and e.creates_order))
          group by row_key
          having every(digest <> e.digest))
      """;

  static final String DELETE_EXPIRED = "delete from expired_address where row_key = ?";

  static final String PRUNE_EXPIRED =
      """
      delete from expired_address e
      where (row_key = any(:rows) and erasure_id is null) or exists (select from orders where order_number = e.order_number)
      """;

  static final String UNFINISHED_AMONG = ShopOutboxSql.UNFINISHED + "and id in (:ids)";

  static final String NEXT_IDS =
      "select id from kabar_outbox where id > :after order by id limit :limit";

  static final String UNFINISHED_IDS =
      "select id from kabar_outbox where status in ('waiting', 'failed') and payload is not null";

  static final String DONE_IDS_OF_ORDERS =
      "select id from kabar_outbox where status = 'done' and order_number in (:numbers)";

  static final String FAILED_WITHOUT_PAYLOAD =
      """
      select id, EPOCH_MS[created_at] as created_ms, order_number, ASCII[left(type, 100)] as type
      from kabar_outbox
      where status = 'failed' and payload is null and order_number = :number
      """;

  static final String READ_PART =
      "select substring(UTF8[payload] from :from for :bytes) from kabar_outbox where id = :id";

  /** For a row with bytes that the database cannot convert. */
  static final String READ_UNCONVERTED = ShopOutboxSql.READ.replace("UTF8[", "ASCII[");

  static final String READ_PART_UNCONVERTED = READ_PART.replace("UTF8[", "ASCII[");

  /** Here and below, a row whose status has changed since it was read is left for the next pass. */
  static final String BLANK =
      """
      update kabar_outbox
      set payload = null, status = :newStatus, error = :error, order_number = :number,
          warnings = case when :newStatus = 'failed' then warnings end,
          due_ms = :due, waited_ms = 0, processed_at = coalesce(processed_at, NOW)
      where id = :id and lower(status) = :status
      """;

  static final String REWRITE =
      """
      update kabar_outbox
      set payload = :payload
      where id = :id and lower(status) = :status and payload is not null
      """;

  private RowErasureSql() {}
}
