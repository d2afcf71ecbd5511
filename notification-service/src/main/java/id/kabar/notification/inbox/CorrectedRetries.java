package id.kabar.notification.inbox;

import id.kabar.notification.orderservice.CorrectedOrders;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Retries a waiting email as soon as its address is corrected, however long its pause is. */
@Component
class CorrectedRetries {

  private final CorrectedOrders corrections;
  private final FailedCalls failedCalls;
  private final Set<UUID> orders = new HashSet<>();

  CorrectedRetries(CorrectedOrders corrections, FailedCalls failedCalls) {
    this.corrections = corrections;
    this.failedCalls = failedCalls;
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
  void retry() {
    corrections.drainChangedOrdersTo(orders);
    if (!orders.isEmpty()) {
      orders.retainAll(failedCalls.retryNow(orders));
    }
  }
}
