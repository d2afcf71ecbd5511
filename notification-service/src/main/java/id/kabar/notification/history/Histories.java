package id.kabar.notification.history;

import id.kabar.notification.customers.OrderService;
import id.kabar.notification.customers.OrderService.Order;
import id.kabar.notification.customers.OrderService.OrderUnknown;
import id.kabar.notification.delivery.Gate;
import id.kabar.notification.history.Histories.OrderHistory.Step;
import id.kabar.notification.history.Histories.OrderHistory.Waits;
import id.kabar.notification.operator.MaskedAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Puts together what this service and order-service know of an order's email. */
@Component
record Histories(JdbcClient jdbc, OrderService orders, Gate gate, Clock clock) {

  /**
   * What became of an order's email, and of those that were sent again.
   *
   * @param status of the order; null if order-service does not tell it
   * @param customer the order's address, masked unless the whole was asked for
   * @param steps what has happened, in the order of time
   * @param waits what has not happened yet, with the reason; empty if nothing is to come
   * @param note why some of it may be missing; null if nothing is
   */
  record OrderHistory(
      UUID orderId,
      @Nullable String status,
      @Nullable String customer,
      List<Step> steps,
      List<Waits> waits,
      @Nullable String note) {

    /**
     * Something that has happened.
     *
     * @param email the event's id, which is the email's key; null for what is about the order
     * @param step its kind, for programs
     * @param text for people
     */
    record Step(Instant at, String step, String text, @Nullable UUID email) {}

    /**
     * Something that has not happened yet.
     *
     * @param why completes the sentence "It waits for …"
     * @param until when it goes on at the latest, if that is known
     */
    record Waits(String why, @Nullable Instant until, @Nullable UUID email) {}
  }

  /**
   * Empty if nobody knows the order.
   *
   * @param whole whether to show the customer's address as it is
   */
  Optional<OrderHistory> find(UUID id, boolean whole) {
    List<Step> steps =
        new ArrayList<>(jdbc.sql(HistorySql.STEPS).param("order", id).query(Step.class).list());
    Gate.Status now = gate.look();
    List<Waits> waits =
        new ArrayList<>(
            jdbc.sql(HistorySql.WAITING)
                .param("order", id)
                .query((row, n) -> waits(row, now))
                .list());
    boolean received = !steps.isEmpty();
    Order order = null;
    String note = null;
    try {
      order = orders.order(id);
      steps.addFirst(new Step(order.createdAt(), "ORDERED", "ordered", null));
      Instant paidAt = order.paidAt();
      if (paidAt != null && steps.stream().noneMatch(known -> known.step().equals("PAID"))) {
        steps.add(new Step(paidAt, "PAID", "paid; its event was written with the payment", null));
      }
      if (!received) {
        waits.addAll(waits(order));
      }
      if (order.status().equals("CANCELLED")) {
        note = "It was cancelled: no email comes.";
      }
    } catch (OrderUnknown e) {
      if (steps.isEmpty() && e.isForGood()) {
        return Optional.empty();
      }
      note = "Only what notification-service knows: " + e.getMessage();
    }
    steps.sort(Comparator.comparing(Step::at));
    String customer = order == null ? null : order.customerEmail();
    return Optional.of(
        new OrderHistory(
            id,
            order == null ? null : order.status(),
            customer == null || whole ? customer : MaskedAddress.of(customer),
            steps,
            waits,
            note));
  }

  /** For an order whose event has not arrived here. */
  private List<Waits> waits(Order order) {
    if (order.paidAt() == null) {
      return order.status().equals("PENDING")
          ? List.of(new Waits("its payment", null, null))
          : List.of();
    }
    OrderService.Event event = orders.event(order.id());
    return List.of(
        event.waitsFor() != null
            ? new Waits(event.waitsFor(), event.until(), null)
            : new Waits(
                "notification-service to read it from Kafka, unless an operator has discarded it in"
                    + " the outbox, or that was so long ago that it is forgotten"
                    + " (notification.ledger.retention)",
                null,
                null));
  }

  private Waits waits(ResultSet row, Gate.Status now) throws SQLException {
    UUID email = row.getObject("event_id", UUID.class);
    long letter = row.getLong("letter");
    if (letter > 0) {
      return new Waits(
          "a person: dead letter " + letter + " is open, " + row.getString("cause"), null, email);
    }
    Instant due = row.getObject("due_at", OffsetDateTime.class).toInstant();
    if (row.getBoolean("under_way")) {
      return new Waits("the provider's answer", null, email);
    }
    if (now.reason() != null) {
      return new Waits(reason(now), pauseEnds(now), email);
    }
    return due.isAfter(clock.instant())
        ? new Waits("the next attempt", due, email)
        : new Waits("its turn", null, email);
  }

  private static String reason(Gate.Status now) {
    return switch (now.reason()) {
      case MANUAL -> "an operator: " + now.manualBy() + " has paused emails: " + now.manualReason();
      case THROTTLED -> "the provider, which asked for a pause";
      case REFUSED -> "somebody to mend the settings: " + now.refusal();
      case OUTAGE -> "the provider, which does not answer as it should";
      case null -> "its turn";
    };
  }

  private @Nullable Instant pauseEnds(Gate.Status now) {
    return now.reason() == Gate.Reason.THROTTLED ? clock.instant().plus(now.throttled()) : null;
  }

  /** Emails that the provider accepted in one minute. */
  record Minute(Instant minute, long emails) {}

  /** The last hour, minute by minute. */
  List<Minute> sent() {
    return jdbc.sql(HistorySql.SENT).query(Minute.class).list();
  }
}
