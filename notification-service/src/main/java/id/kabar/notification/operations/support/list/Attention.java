package id.kabar.notification.operations.support.list;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderServiceException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Counts what "Needs attention" lists. */
@Component
class Attention {

  /**
   * Unlike the incidents, these numbers include wrong addresses.
   *
   * @param emails including the records that could not be read
   * @param rejectedReports null while order-service is unavailable
   * @param refused emails that are retried after a shared refusal. They need no person, but their
   *     addresses may be wrong.
   */
  record Count(long emails, @Nullable Integer rejectedReports, long refused) {}

  private final DeadLetterQueries deadLetters;
  private final OrderDirectory orders;
  private final FailedCalls failedCalls;

  Attention(DeadLetterQueries deadLetters, OrderDirectory orders, FailedCalls failedCalls) {
    this.deadLetters = deadLetters;
    this.orders = orders;
    this.failedCalls = failedCalls;
  }

  Count count() {
    long emails = deadLetters.countNeedingPerson();
    long refused = failedCalls.refused().count();
    try {
      return new Count(emails, orders.rejectedReports().open(), refused);
    } catch (OrderServiceException loggedByTheClient) {
      return new Count(emails, null, refused);
    }
  }
}
