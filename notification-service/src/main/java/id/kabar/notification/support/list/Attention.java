package id.kabar.notification.support.list;

import id.kabar.notification.deadletter.DeadLetterQueries;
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
   */
  record Count(long emails, @Nullable Integer rejectedReports) {}

  private final DeadLetterQueries deadLetters;
  private final OrderDirectory orders;

  Attention(DeadLetterQueries deadLetters, OrderDirectory orders) {
    this.deadLetters = deadLetters;
    this.orders = orders;
  }

  Count count() {
    long emails = deadLetters.countNeedingPerson();
    try {
      return new Count(emails, orders.rejectedReports().open());
    } catch (OrderServiceException loggedByTheClient) {
      return new Count(emails, null);
    }
  }
}
