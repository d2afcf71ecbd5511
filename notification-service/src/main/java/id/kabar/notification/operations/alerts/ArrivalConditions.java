package id.kabar.notification.operations.alerts;

import id.kabar.notification.kafka.ListenerFailures;
import id.kabar.notification.kafka.Topics;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.recovery.reconciliation.OverdueEvents;
import id.kabar.notification.store.Overdue;
import id.kabar.support.tasks.PeriodicTasks;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Observes what delays emails on their way from the shop to this service. It reads the database and
 * order-service, and never waits for Kafka.
 */
@Component
record ArrivalConditions(
    OverdueEvents events,
    OrderService orders,
    OrderDirectory directory,
    ListenerFailures listeners,
    Topics topics,
    PeriodicTasks tasks,
    Clock clock) {

  /** False if the settings leave a part of the way unobserved. */
  boolean areComplete() {
    return events.areTracked();
  }

  List<Observation> observe() {
    List<Observation> found = new ArrayList<>();
    found.add(
        Observation.counted(Alert.EVENTS_MISSING, "Missing events", events.missing())
            .delaying(null));
    Observation listening = Observation.ofLoop(Alert.LISTENER_FAILING, listeners.failures());
    found.add(listening);
    ShopOutbox table;
    try {
      table = shopOutbox();
    } catch (OrderServiceException e) {
      found.add(orderService(true).delaying(null, e.getMessage()));
      ofOwnTasks().ifPresent(found::add);
      return found; // reconciliation fails for the same cause
    }
    found.addAll(ofShopOutbox(table));
    found.add(orderService(false));
    found.add(reconciliation());
    if (table.problem() == null) {
      found.add(ofTasks(table.failingTasks()));
    } else { // order-service's tasks fail for the same cause
      ofOwnTasks().ifPresent(found::add);
    }
    found.addAll(ofOutbox());
    if (!listening.holds()) { // one incident for one cause
      events.unreadFor(Flow.LATE_AFTER).ifPresent(late -> found.add(of(Alert.EVENTS_UNREAD, late)));
    }
    return found;
  }

  /** If this service cannot reach Kafka either, the relay is not the cause of late events. */
  private List<Observation> ofOutbox() {
    Stream<Overdue> late = events.unpublishedFor(Flow.LATE_AFTER).stream();
    return topics.areUnreachable()
        ? late.map(each -> of(Alert.KAFKA_UNAVAILABLE, each)).filter(Observation::holds).toList()
        : Stream.concat(
                late.map(each -> of(Alert.OUTBOX_LATE, each)),
                Stream.of(Observation.counted(Alert.KAFKA_UNAVAILABLE, "Late events", 0)))
            .toList();
  }

  private Observation reconciliation() {
    String effect = "Kabar cannot detect late or missing events.";
    Optional<String> failure = events.reconciliationFailure();
    String cause = failure.map(why -> effect + " " + why).orElse(effect);
    return new Observation(Alert.RECONCILIATION_FAILING, failure.isPresent(), effect, cause, null);
  }

  /** Empty unless one fails, because they cannot show that those of order-service work. */
  private Optional<Observation> ofOwnTasks() {
    return Optional.of(ofTasks(List.of())).filter(Observation::holds);
  }

  private Observation ofTasks(List<String> ofOrderService) {
    List<String> failing =
        Stream.concat(
                ofOrderService.stream().map("order-service: "::concat),
                tasks.failing().stream().map("notification-service: "::concat))
            .toList();
    String count = "Failing tasks: " + failing.size() + ".";
    return new Observation(
        Alert.TASK_FAILING,
        !failing.isEmpty(),
        count,
        count + " " + String.join(" ", failing),
        null);
  }

  /**
   * The request also times out when the shop's database hangs. An error status is order-service's
   * own failure, because it describes an unreadable table in an ordinary response.
   */
  private ShopOutbox shopOutbox() {
    try {
      return orders.shopOutbox();
    } catch (OrderLookupFailed failure) {
      if (failure.getCause() instanceof OrderServiceException error && error.status() != 0) {
        throw error;
      }
      directory.rejectedReports(); // throws if order-service itself is at fault
      return ShopOutbox.unreadable(String.valueOf(failure.getMessage()));
    }
  }

  private List<Observation> ofShopOutbox(ShopOutbox outbox) {
    String problem = outbox.problem();
    var unreadable =
        new Observation(
            Alert.SHOP_OUTBOX_UNREADABLE,
            problem != null,
            "The number of waiting rows is unknown.");
    if (problem != null) {
      return List.of(unreadable.delaying(null, problem));
    }
    Long age = outbox.oldestWaitingSeconds();
    return List.of(
        unreadable,
        new Observation(
                Alert.SHOP_OUTBOX_LATE, outbox.late(), "Waiting rows: " + outbox.waiting() + ".")
            .delaying(age == null ? null : clock.instant().minusSeconds(age)));
  }

  private static Observation orderService(boolean unavailable) {
    return new Observation(
        Alert.ORDER_SERVICE_UNAVAILABLE, unavailable, "The number of waiting emails is unknown.");
  }

  private static Observation of(Alert alert, Overdue late) {
    return Observation.counted(alert, "Late events", late.count()).delaying(late.since());
  }
}
