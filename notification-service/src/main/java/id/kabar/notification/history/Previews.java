package id.kabar.notification.history;

import id.kabar.notification.content.EmailComposer;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Renders an email of an order with the current templates; sent emails are not stored. */
@Component
class Previews {

  private final OrderService orders;
  private final HistoryQueries queries;
  private final EmailComposer composer;

  Previews(OrderService orders, HistoryQueries queries, EmailComposer composer) {
    this.orders = orders;
    this.queries = queries;
    this.composer = composer;
  }

  EmailPreview of(UUID order, UUID emailId) {
    OrderEvent event = eventOf(order, emailId);
    byte[] data = JsonMapper.shared().writeValueAsBytes(event.data());
    try {
      return composer
          .compose(new Envelope(emailId, order, event.type(), data))
          .map(email -> new EmailPreview(email.subject(), email.text(), email.html()))
          .orElseThrow(
              () ->
                  Problems.of(
                      HttpStatus.CONFLICT,
                      "customer-erased",
                      "The customer was erased, so the email cannot be shown."));
    } catch (RenderFailed | UnreadableRecord e) {
      throw Problems.of(
          HttpStatus.CONFLICT, "render-failed", "Cannot render the email: " + e.getMessage());
    }
  }

  /** A resend and the shop's copy have the content of the original email. */
  private OrderEvent eventOf(UUID order, UUID emailId) {
    List<OrderEvent> events = orders.events(order);
    OrderRecords records = queries.of(order, events);
    UUID id = records.email(emailId).map(StoredEmail::copyOf).orElse(emailId);
    StoredEmail stored = records.email(id).orElse(null);
    return events.stream()
        .filter(event -> stored == null ? id.equals(event.eventId()) : stored.isAbout(event))
        .findFirst()
        .orElseThrow(
            () ->
                Problems.of(
                    HttpStatus.NOT_FOUND,
                    "no-such-email",
                    "Order "
                        + order
                        + " has no event for email "
                        + emailId
                        + " in order-service."));
  }
}
