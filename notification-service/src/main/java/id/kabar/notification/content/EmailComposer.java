package id.kabar.notification.content;

import id.kabar.notification.customers.OrderService;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.provider.Email;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Turns a queued event into its email, fetching personal fields that the event does not carry. */
@Component
public class EmailComposer {

  private final EmailKinds kinds;
  private final EmailRenderer renderer;
  private final OrderService orders;

  EmailComposer(EmailKinds kinds, EmailRenderer renderer, OrderService orders) {
    this.kinds = kinds;
    this.renderer = renderer;
    this.orders = orders;
  }

  /**
   * Returns the email, or nothing if the customer was erased.
   *
   * @throws id.kabar.notification.event.UnreadableRecord if the event is invalid
   * @throws RenderFailed if the templates yield no email for it
   * @throws id.kabar.notification.customers.OrderLookupFailed if order-service does not return the
   *     personal fields
   */
  public Optional<Email> compose(Envelope envelope) {
    EmailKind kind = kinds.ofType(envelope.type());
    ObjectNode json = EventJson.parse(envelope.data());
    var event = new EventData(json);
    if (event.address("customerEmail").equals(OrderService.WITHHELD)) {
      UUID original =
          Stream.of(EmailKinds.COPY_OF, EmailKinds.RESEND_OF)
              .filter(event::has)
              .findFirst()
              .map(event::id)
              .orElse(envelope.eventId());
      json.setAll(orders.personalFields(envelope.orderId(), original));
    }
    return event.address("customerEmail").equals(OrderService.ERASED)
        ? Optional.empty()
        : Optional.of(renderer.render(kind, event));
  }
}
