package id.kabar.notification.content;

import org.springframework.stereotype.Component;

/** Confirms that a paid order was cancelled. A refund has its own email. */
@Component
class PaidCancellationEmail extends CancellationEmail {

  @Override
  public String name() {
    return "paid-cancellation";
  }

  @Override
  public String eventType() {
    return "id.kabar.PaidOrderCancelled.v1";
  }
}
