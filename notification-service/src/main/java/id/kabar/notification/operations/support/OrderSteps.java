package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.Money;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The steps of the order itself: when it was placed, changed, cancelled and reopened. */
final class OrderSteps {

  private OrderSteps() {}

  static List<Step> of(Order order, OrderActivity activity) {
    List<Step> steps = new ArrayList<>();
    activity
        .changes()
        .forEach(change -> steps.add(step(change, Currency.getInstance(order.currency()))));
    // The shop may have reported the order long after it was placed.
    Instant placed =
        Stream.concat(
                steps.stream().map(Step::at),
                activity.events().stream().map(OrderEvent::happenedAt))
            .min(Comparator.naturalOrder())
            .filter(order.createdAt()::isAfter)
            .orElse(order.createdAt());
    steps.addFirst(new Step(placed, "ORDERED", "ordered", null, null, "Order placed", null));
    return steps;
  }

  private static Step step(OrderActivity.Change change, Currency currency) {
    String text =
        switch (change.type()) {
          case "CANCELLED" -> "cancelled";
          case "REOPENED" -> "reopened";
          case "REVISED_AFTER_PAYMENT" -> "changed after its payment" + totals(change, currency);
          default -> "changed" + totals(change, currency);
        };
    return new Step(
        requireNonNullElse(change.reportedAt(), change.recordedAt()),
        change.type(),
        text,
        null,
        change.revision() == null ? null : "revision " + change.revision(),
        "Order " + text,
        null);
  }

  private static String totals(OrderActivity.Change change, Currency currency) {
    return change.previousAmount() == change.totalAmount()
        ? ""
        : String.format(
            Locale.ROOT,
            " from %s to %s",
            new Money(change.previousAmount(), currency).format(Locale.ENGLISH),
            new Money(change.totalAmount(), currency).format(Locale.ENGLISH));
  }
}
