package id.kabar.notification.history;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.orderservice.OrderEvent;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the facts that a history is built from. */
@Component
class HistoryQueries {

  /** After a failover of order-service, an event may be stored under another order id. */
  private static final String EMAILS =
      """
      select event_id, coalesce(i.type, p.type, :receipt) as type, coalesce(i.copy_of, p.copy_of) as copy_of,
             coalesce(p.paid_at, i.occurred_at) as occurred_at,
             coalesce(p.origin_at, i.origin_at, d.origin_at) as published_at,
             coalesce(p.origin_partition, i.origin_partition, d.origin_partition) as origin_partition,
             coalesce(p.origin_offset, i.origin_offset, d.origin_offset) as origin_offset,
             least(p.received_at, i.since, p.created_at, d.first_failed_at, r.at) as received_at,
             i.due_at, coalesce(p.state = 'SENDING', false) as sending,
             i.copy_of is null and (
                 exists (select from inbox e
                         where e.order_id = i.order_id and e.copy_of is null and coalesce(e.sequence, 1) < i.sequence)
                 or (i.follows is not null and p.state is null and i.due_at > i.since)) as blocked,
             p.sent_at, p.provider, p.provider_message_id as message_id, p.closed_at as erased_at,
             r.at as resent_at, r.original_id, r.operator, r.reason, r.recipient, is_resent(event_id) as superseded
      from (select event_id from processed_event where order_id = :order or event_id = any(:events)
            union select event_id from inbox where order_id = :order or event_id = any(:events)
            union select event_id from dead_letter where order_id = :order and event_id is not null
            union select event_id from resend where order_id = :order) known
      left join processed_event p using (event_id)
      left join inbox i using (event_id)
      left join dead_letter d using (event_id)
      left join resend r using (event_id)
      order by r.at nulls first, coalesce(i.sequence, p.sequence, 1), copy_of nulls first, received_at
      """;

  private static final String ATTEMPTS =
      "select * from attempt where event_id = any(:emails) order by at";

  /** Some providers report whole seconds, so ties are common. */
  private static final String REPORTS =
      """
      select *, exists (select from standing_failure where id = r.id) as standing_failure
      from delivery_report r
      where event_id = any(:emails)
      order by at, array_position(array['ACCEPTED', 'DELAYED', 'DELIVERED'], kind), kind
      """;

  /** A bounce is audited as replayed when a resend closes it; the resend has a step of its own. */
  private static final String ACTIONS =
      """
      select d.event_id, a.letter_id as dead_letter_id, a.at, a.operator, a.action = 'DISCARD' as discard, a.reason
      from dead_letter d
      join dead_letter_audit a on a.letter_id = d.id
      where d.order_id = :order
        and a.action not in ('SHOW', 'CANCEL')
        and a.at <= now()
        and (d.cause not in ('BOUNCED', 'NOT_SENT_BY_PROVIDER') or a.action = 'DISCARD')
      """;

  private static final String LOSSES =
      "select * from expected_event where order_id = ? and (recovered_at is not null or status = 'MISSING')";

  private static final String SENT_PER_MINUTE =
      """
      select m.minute, count(p.sent_at) as emails
      from generate_series(date_trunc('minute', now()) - interval '59 minutes', date_trunc('minute', now()), interval '1 minute')
          as m (minute)
      left join (
          select sent_at, date_trunc('minute', sent_at) as minute
          from processed_event
          where state = 'SENT' and sent_at >= date_trunc('minute', now()) - interval '59 minutes') p on p.minute = m.minute
      group by m.minute
      order by m.minute
      """;

  /** The emails that the provider accepted in one minute. */
  record Minute(Instant minute, long emails) {}

  private final JdbcClient jdbc;
  private final DeadLetterQueries deadLetters;

  HistoryQueries(JdbcClient jdbc, DeadLetterQueries deadLetters) {
    this.jdbc = jdbc;
    this.deadLetters = deadLetters;
  }

  OrderRecords of(UUID order, List<OrderEvent> events) {
    UUID[] eventIds =
        events.stream().map(OrderEvent::eventId).filter(Objects::nonNull).toArray(UUID[]::new);
    List<StoredEmail> emails =
        jdbc.sql(EMAILS)
            .param("order", order)
            .param("events", eventIds)
            .param("receipt", EmailKinds.RECEIPT_TYPE)
            .query(StoredEmail.class)
            .list();
    UUID[] ids = emails.stream().map(StoredEmail::eventId).toArray(UUID[]::new);
    return new OrderRecords(
        emails,
        deadLetters.ofOrder(order, ids),
        jdbc.sql(ATTEMPTS).param("emails", ids).query(OrderRecords.Attempt.class).list(),
        jdbc.sql(ACTIONS).param("order", order).query(OrderRecords.Action.class).list(),
        jdbc.sql(REPORTS).param("emails", ids).query(OrderRecords.Report.class).list(),
        jdbc.sql(LOSSES).param(order).query(OrderRecords.Loss.class).list());
  }

  /** Returns the last hour. */
  List<Minute> sentPerMinute() {
    return jdbc.sql(SENT_PER_MINUTE).query(Minute.class).list();
  }
}
