package id.kabar.notification.content;

import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.provider.Email;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Renders the receipt for callers that do not use an envelope yet. */
@Component
public class PaymentEmails {

  private final EmailRenderer renderer;

  PaymentEmails(EmailRenderer renderer) {
    this.renderer = renderer;
  }

  public Email of(OrderPaid paid) {
    return renderer.render(
        new ReceiptEmail(), new EventData(JsonMapper.shared().valueToTree(paid)));
  }
}
