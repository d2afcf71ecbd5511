package id.kabar.orders.privacy.erasure;

import id.kabar.orders.values.customer.CustomerSql;
import java.util.List;

/** The statements of {@link FormerAddresses}. {@code :id} is that of an order or of an email. */
final class FormerAddressSql {

  /** Includes all that have an erased address, because only Java can compare its digest. */
  static final String CANDIDATES =
      """
      select corrected.*, (select id from event_id_namespace) as namespace,
             array_remove(order_event_ids(id) || event_id, null) as event_ids,
             exists (select from unnest(former_emails) former where former ~ :pattern) as stored
      from (select id, order_number, null as kind, null as key, null as event_id, total_amount, currency,
                   created_at, customer_email, former_emails
            from orders
            where former_emails <> '{}'
              and address_keys(variadic former_emails) && (address_keys(:spellings) || text 'erased')
            union all
            select id, null, kind, key, event_id, null, null, created_at, r.recipient, former_emails
            from email_redirect r join email_request on id = email_id
            where address_keys(variadic former_emails || r.recipient) && (address_keys(:spellings) || text 'erased')) corrected
      where customer_email !~ :pattern
        and exists (select from unnest(former_emails) former where former ~ :pattern or former like '%@kabar.invalid')
      order by created_at
      """;

  /** The orders that still have the address only because their correction has failed. */
  static final String IN_DOUBT =
      """
      select id, order_number, null as kind, null as key
      from orders
      where failed_corrections(order_number) <> '{}' and (id = any(:expired::uuid[]) or
      """
          + CustomerSql.HAS_ADDRESS
          + ")";

  /**
   * {@code :deliverable} is a JSON object with the current addresses, by the id of an order or of
   * an email's event. An order's email to another recipient does not follow the order's address.
   */
  private static final String IS_KEPT_EVENT =
      """
      (jsonb_exists(:deliverable::jsonb, id::text)
        or jsonb_exists(:deliverable::jsonb, aggregate_id)
          and (payload ->> 'otherRecipient' is null or payload ->> 'customerEmail' !~ :pattern))
      """;

  /** The {@code case} keeps PostgreSQL from reading the payloads of other orders. */
  private static final String READDRESS =
      """
      set payload = regexp_replace(
        case when payload ->> 'customerEmail' ~ :pattern
             then replace(payload::text, (payload -> 'customerEmail')::text,
                          coalesce(:deliverable::jsonb -> id::text, :deliverable::jsonb -> aggregate_id)::text)
             else payload::text
        end, :inText, 'erased', 'g')::json
      where case when %s then payload ->> 'customerEmail' ~ :pattern or payload::text ~ :inText end
      """
          .formatted(IS_KEPT_EVENT);

  static final String REPLAYED_EVENTS = "update outbox_replay_event\n" + READDRESS;

  static final String WAITING_EVENTS = "update outbox_event\n" + READDRESS;

  static final String PUBLISHED_EVENTS =
      "update outbox_archive\n" + READDRESS + "and published_at >= :since";

  static final StoredJson REPLAYED_PAYLOADS =
      StoredJson.column("outbox_replay_event", "payload", IS_KEPT_EVENT);

  static final StoredJson WAITING_PAYLOADS =
      StoredJson.column("outbox_event", "payload", IS_KEPT_EVENT);

  static final StoredJson PUBLISHED_PAYLOADS =
      StoredJson.column("outbox_archive", "payload", IS_KEPT_EVENT + " and published_at >= :since");

  /** {@code :current} is a JSON object with the current addresses, by the id of an order. */
  static final String RESPONSES =
      """
      update idempotent_answer
      set body = (
        select convert_to(json_object_agg(f.key,
          case
            when f.key = 'customerEmail' and f.value #>> '{}' ~ :pattern then to_json(:current::jsonb ->> %1$s)
            else regexp_replace(f.value::text, :inText, 'erased', 'g')::json
          end)::text, 'UTF8')
        from json_each(convert_from(body, 'UTF8')::json) f)
      where status < 300
        and jsonb_exists(:current::jsonb, %1$s)
        and convert_from(body, 'UTF8') ~ :inText
      """
          .formatted(ErasureSql.ORDER_OF_RESPONSE);

  static final StoredJson RESPONSE_BODIES =
      new StoredJson(
          "idempotent_answer",
          "convert_from(body, 'UTF8')",
          "body = convert_to(:json, 'UTF8')",
          "status < 300 and jsonb_exists(:current::jsonb, %s)"
              .formatted(ErasureSql.ORDER_OF_RESPONSE));

  /** The JSON that {@link #ORDER_OR_EMAIL} rewrites. */
  static final List<StoredJson> DATA =
      List.of(
          StoredJson.column("orders", "data", "id = any(:ids::uuid[])"),
          StoredJson.column("orders", "items", "id = any(:ids::uuid[])"),
          StoredJson.column("orders", "adjustments", "id = any(:ids::uuid[])"),
          StoredJson.column("refund", "details", "order_id = any(:ids::uuid[])"),
          StoredJson.column("shipment", "details", "order_id = any(:ids::uuid[])"),
          StoredJson.column("tracking_update", "details", "order_id = any(:ids::uuid[])"),
          StoredJson.column(
              "email_request", "data", "(id = any(:ids::uuid[]) or order_id = any(:ids::uuid[]))"));

  /** The shop may have copied the address into the name or the data. */
  static final String ORDER_OR_EMAIL =
      """
      update orders
      set former_emails = array(select regexp_replace(former, :pattern, :erased) from unnest(former_emails) former),
          customer_name = case when customer_name !~ :inText then customer_name end,
          data = regexp_replace(data::text, :inText, 'erased', 'g')::json,
          items = regexp_replace(items::text, :inText, 'erased', 'g')::json,
          adjustments = regexp_replace(adjustments::text, :inText, 'erased', 'g')::json,
          version = version + 1
      where id = :id and former_emails is not null;

      update refund set details = regexp_replace(details::text, :inText, 'erased', 'g')::json where order_id = :id;
      update shipment
      set details = regexp_replace(details::text, :inText, 'erased', 'g')::json,
          tracking_url = regexp_replace(tracking_url, :inText, 'erased', 'g')
      where order_id = :id;
      update tracking_update
      set details = regexp_replace(details::text, :inText, 'erased', 'g')::json,
          tracking_url = regexp_replace(tracking_url, :inText, 'erased', 'g')
      where order_id = :id;

      update email_request
      set recipient = case when id = :id and recipient ~ :pattern then :current else recipient end,
          data = regexp_replace(data::text, :inText, 'erased', 'g')::json
      where id = :id or order_id = :id;

      delete from shop_change where order_number = (select coalesce(order_number, id::text) from orders where id = :id) and payload ~ :inText;

      update email_redirect
      set former_emails = array(select regexp_replace(former, :pattern, :erased) from unnest(former_emails) former)
      where email_id = :id
      """;

  static final String MIME_HEADERS =
      """
      select event_id, substring(content for position(decode('0d0a0d0a', 'hex') in content)) as headers
      from attachment
      where (aggregate_id = :id or event_id = (select event_id from email_request where id = :id))
        and position = :mime and content is not null
      order by event_id
      for update
      """;

  static final String OVERWRITE_MIME_HEADERS =
      """
      update attachment
      set content = overlay(content placing :headers from 1),
          sha256 = encode(sha256(overlay(content placing :headers from 1)), 'hex')
      where event_id = :eventId and position = :mime and content is not null
      """;

  private FormerAddressSql() {}
}
