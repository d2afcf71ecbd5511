package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EventData;
import java.util.HashMap;
import java.util.Map;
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

  @Override
  public Map<String, Object> variables(EventData event) {
    Map<String, Object> variables = new HashMap<>(super.variables(event));
    variables.put("nothingToRefund", event.raw("refundableAmount").longValue(-1) == 0);
    return variables;
  }
}
