package id.kabar.notification.status;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.support.database.SqlFile;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Reads the facts that a history is built from. */
@Component
public class HistoryQueries {

  private static final String EMAILS = SqlFile.read(HistoryQueries.class, "emails-of-order.sql");

  private static final String ATTEMPTS =
      """
      select event_id, number, at, cause, reason, detail, provider, outcome_unknown, recipient_hash
      from attempt a
      left join lateral (
          select recipient_hash from attempt_recipient where event_id = a.event_id and number = a.number offset 0) r on true
      where event_id = any(:emails)
      order by at
      """;

  private static final String REPORTS = SqlFile.read(HistoryQueries.class, "reports-of-emails.sql");
  private static final String ACTIONS = SqlFile.read(HistoryQueries.class, "actions-of-order.sql");

  private static final String UNRECEIVED =
      SqlFile.read(HistoryQueries.class, "unreceived-events.sql");
  private static final String LOSSES =
      "select * from expected_event where order_id = ? and (recovered_at is not null or status = 'MISSING')";

  private final JdbcClient jdbc;
  private final DeadLetterQueries deadLetters;

  HistoryQueries(JdbcClient jdbc, DeadLetterQueries deadLetters) {
    this.jdbc = jdbc;
    this.deadLetters = deadLetters;
  }

  public OrderRecords of(UUID order, List<OrderEvent> events) {
    List<OrderEvent> identified = events.stream().filter(each -> each.eventId() != null).toList();
    List<StoredEmail> emails =
        emails(
            order,
            identified.stream().map(OrderEvent::eventId).toArray(UUID[]::new),
            identified.stream().map(OrderEvent::type).toArray(String[]::new));
    UUID[] ids = emails.stream().map(StoredEmail::eventId).toArray(UUID[]::new);
    return new OrderRecords(
        emails,
        deadLetters.ofOrder(order, ids),
        attempts(ids),
        jdbc.sql(ACTIONS).param("order", order).query(OrderRecords.Action.class).list(),
        reports(ids),
        jdbc.sql(LOSSES).param(order).query(OrderRecords.Loss.class).list());
  }

  /**
   * Adds the expected events that order-service has lost or cannot list now, without their data.
   */
  public OrderActivity withUnlistedEvents(UUID order, OrderActivity listed) {
    List<OrderEvent> unlisted = new ArrayList<>(unreceived(order));
    for (OrderEvent event : listed.events()) {
      UUID id = event.eventId();
      unlisted.removeIf(
          each -> id == null ? event.type().equals(each.type()) : id.equals(each.eventId()));
    }
    return new OrderActivity(
        Stream.concat(listed.events().stream(), unlisted.stream()).toList(),
        listed.corrections(),
        listed.rejectedReports(),
        listed.changes());
  }

  private List<OrderEvent> unreceived(UUID order) {
    return jdbc.sql(UNRECEIVED)
        .param("order", order)
        .query(
            (row, _) ->
                new OrderEvent(
                    row.getObject("event_id", UUID.class),
                    row.getString("type"),
                    row.getObject("occurred_at", OffsetDateTime.class).toInstant(),
                    row.getString("state"),
                    null,
                    null,
                    JsonMapper.shared().createObjectNode()))
        .list();
  }

  /** Reads only what decides the states and situations of these emails. */
  OrderRecords ofEmails(Collection<UUID> emails) {
    UUID[] ids = emails.toArray(UUID[]::new);
    return new OrderRecords(
        emails(null, ids, new String[0]),
        deadLetters.ofOrder(null, ids),
        List.of(),
        List.of(),
        reports(ids),
        List.of());
  }

  /** Reads only what decides where these emails went. */
  OrderRecords callsOf(Collection<UUID> emails) {
    UUID[] ids = emails.toArray(UUID[]::new);
    return new OrderRecords(
        emails(null, ids, new String[0]),
        deadLetters.ofOrder(null, ids),
        attempts(ids),
        List.of(),
        List.of(),
        List.of());
  }

  private List<OrderRecords.Attempt> attempts(UUID[] emails) {
    return jdbc.sql(ATTEMPTS).param("emails", emails).query(OrderRecords.Attempt.class).list();
  }

  private List<StoredEmail> emails(@Nullable UUID order, UUID[] events, String[] types) {
    return jdbc.sql(EMAILS)
        .param("order", order)
        .param("events", events)
        .param("types", types)
        .param("receipt", EventTypes.RECEIPT)
        .query(StoredEmail.class)
        .list();
  }

  private List<OrderRecords.Report> reports(UUID[] emails) {
    return jdbc.sql(REPORTS).param("emails", emails).query(OrderRecords.Report.class).list();
  }
}
