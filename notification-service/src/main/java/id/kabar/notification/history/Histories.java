package id.kabar.notification.history;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.operator.MaskedAddress;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Combines what this service and order-service know about the emails of an order. */
@Component
class Histories {

  private final HistoryQueries queries;
  private final EmailStatuses statuses;
  private final OrderService orders;
  private final EmailKinds kinds;

  Histories(HistoryQueries queries, EmailStatuses statuses, OrderService orders, EmailKinds kinds) {
    this.queries = queries;
    this.statuses = statuses;
    this.orders = orders;
    this.kinds = kinds;
  }

  /**
   * Returns the history; empty if neither service knows the order.
   *
   * @param full whether to show the customer's address unmasked
   */
  Optional<OrderHistory> find(UUID id, boolean full) {
    Order order = null;
    OrderActivity activity = OrderActivity.NONE;
    String note = null;
    boolean noSuchOrder = false;
    try {
      order = orders.order(id);
      activity = orders.activity(id);
      if (order.status().equals("CANCELLED") && activity.events().isEmpty()) {
        note = "The order was cancelled; no email is sent.";
      } else if (order.status().equals("PAID")
          && activity.events().stream()
              .noneMatch(event -> event.type().equals(EmailKinds.RECEIPT_TYPE))) {
        note = "The shop recorded the payment without a receipt.";
      }
    } catch (OrderLookupFailed e) {
      noSuchOrder = order == null && e.isPermanent();
      note =
          "The history may be incomplete: "
              + (order != null && e.isPermanent()
                  ? "order-service is older than 0.2.0"
                  : e.getMessage());
    }
    List<OrderEvent> events = activity.events();
    OrderRecords records = queries.of(id, events);
    if (noSuchOrder && records.isEmpty()) {
      return Optional.empty();
    }
    List<EmailStatus> emails = statuses.of(events, records);
    List<Step> steps = Timeline.of(order, activity, records, kinds);
    List<Wait> waits = waits(order, emails, records);
    String verdict =
        activity.rejectedReports().stream()
                .findFirst()
                .map(
                    report ->
                        "The shop's "
                            + report.kind()
                            + " report was rejected, so it caused no email. ")
                .orElse("")
            + verdict(emails, records, waits, note);
    if (order == null) {
      return Optional.of(
          new OrderHistory(id, verdict, null, null, null, null, null, emails, steps, waits, note));
    }
    String customer = full ? order.customerEmail() : MaskedAddress.of(order.customerEmail());
    return Optional.of(
        new OrderHistory(
            id,
            verdict,
            order.status(),
            order.orderNumber(),
            order.totalAmount(),
            order.currency(),
            customer,
            emails,
            steps,
            waits,
            note));
  }

  private static List<Wait> waits(
      @Nullable Order order, List<EmailStatus> emails, OrderRecords records) {
    List<Wait> waits = new ArrayList<>();
    if (order != null && order.status().equals("PENDING") && emails.isEmpty()) {
      waits.add(new Wait("its payment", null, null));
    }
    for (DeadLetter deadLetter : records.deadLetters()) {
      if (deadLetter.eventId() == null && deadLetter.isUnresolved()) {
        waits.add(new Wait(EmailStatuses.waitOf(deadLetter), null, null));
      }
    }
    for (EmailStatus email : emails) {
      if (email.waitsFor() != null) {
        waits.add(new Wait(email.waitsFor(), email.nextAttemptAt(), email.id()));
      }
    }
    return waits;
  }

  private static String verdict(
      List<EmailStatus> emails, OrderRecords records, List<Wait> waits, @Nullable String note) {
    EmailStatus email =
        emails.stream()
            .filter(each -> each.copyOf() == null)
            .max(
                Comparator.comparingInt(
                        (EmailStatus each) -> each.waitsFor() == null ? 0 : each.state().urgency())
                    .thenComparing(each -> !records.isSuperseded(each.id()))
                    .thenComparing(EmailStatus::at))
            .orElse(null);
    if (email == null) {
      return waits.isEmpty()
          ? Objects.requireNonNullElse(note, "No email is recorded for this order.")
          : "No email was sent: the order is waiting for " + waits.getFirst().why() + ".";
    }
    String subject = "The " + email.kind() + " email ";
    return switch (email.state()) {
      case WAITING -> subject + "is waiting for " + email.waitsFor() + ".";
      case DEAD_LETTER -> subject + "failed and is waiting for " + email.waitsFor() + ".";
      default -> subject + email.state().phrase() + ".";
    };
  }
}
