package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.springframework.stereotype.Component;

/** Reads order-service's event feed. All methods throw {@link OrderServiceException}. */
@Component
class FeedClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_IDS = 100;

  private record States(List<FeedEvent> events) {}

  private final OrderServiceClient orders;

  FeedClient(OrderServiceClient orders) {
    this.orders = orders;
  }

  FeedPage page(long after) {
    return orders.list(FeedPage.class, TIMEOUT, "/events?limit=1000&after={after}", after);
  }

  /** Omits events that the feed no longer lists. */
  List<FeedEvent> find(List<UUID> ids) {
    return ids.stream()
        .map(UUID::toString)
        .gather(Gatherers.windowFixed(MAX_IDS))
        .flatMap(
            some ->
                orders
                    .list(States.class, TIMEOUT, "/events/states?ids={ids}", String.join(",", some))
                    .events()
                    .stream())
        .toList();
  }

  /** Empty if order-service no longer has the event. */
  Optional<FeedRecord> record(UUID id) {
    try {
      return Optional.of(orders.get(FeedRecord.class, TIMEOUT, "/events/{id}", id));
    } catch (OrderServiceException e) {
      if (e.status() == 404) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
