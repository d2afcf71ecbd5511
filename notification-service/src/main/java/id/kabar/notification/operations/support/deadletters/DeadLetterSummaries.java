package id.kabar.notification.operations.support.deadletters;

import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.operations.support.list.EmailRows;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.RequestedEmail;
import id.kabar.notification.settings.Mailbox;
import id.kabar.notification.status.Situations;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.notification.web.MaskedAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Adds kind, key, order number and customer to dead letters. A bounce has no payload, and an event
 * may carry no address; order-service is queried for those.
 */
@Component
public class DeadLetterSummaries {

  private static final Logger log = LoggerFactory.getLogger(DeadLetterSummaries.class);

  /** Requests to order-service per page. */
  private static final int MAX_LOOKUPS = 50;

  private final DeadLetterQueries queries;
  private final EmailKinds kinds;
  private final OrderService orders;
  private final Templates templates;
  private final EmailRows rows;
  private final Situations situations;

  DeadLetterSummaries(
      DeadLetterQueries queries,
      EmailKinds kinds,
      OrderService orders,
      Templates templates,
      EmailRows rows,
      Situations situations) {
    this.queries = queries;
    this.kinds = kinds;
    this.orders = orders;
    this.templates = templates;
    this.rows = rows;
    this.situations = situations;
  }

  /** What to search a mail server's log for; only for an unknown outcome of this event. */
  public @Nullable String messageId(DeadLetter deadLetter) {
    return fromPayload(deadLetter, false).messageId();
  }

  List<DeadLetterSummary> of(List<DeadLetter> page, boolean subjects) {
    List<DeadLetterSummary> summaries = new ArrayList<>();
    List<DeadLetter> handled = situations.handledAmong(page);
    int lookups = 0;
    for (DeadLetter deadLetter : page) {
      DeadLetterSummary summary = fromPayload(deadLetter, handled.contains(deadLetter));
      if (summary.customer() == null
          && deadLetter.eventId() != null
          && deadLetter.orderId() != null
          && lookups++ < MAX_LOOKUPS) {
        try {
          summary = lookUp(summary, deadLetter.eventId(), deadLetter.orderId());
        } catch (OrderLookupFailed e) {
          log.debug("Listing dead letter {} without its customer", deadLetter.id(), e);
          lookups = e.isPermanent() ? lookups : MAX_LOOKUPS;
        }
      }
      summaries.add(withRecipientOfCopy(summary));
    }
    try {
      Map<UUID, UUID> orderOfEmail = new HashMap<>();
      for (DeadLetter each : page) {
        if (each.eventId() != null && each.orderId() != null) {
          orderOfEmail.put(each.eventId(), each.orderId());
        }
      }
      var addressed = rows.addressed(orderOfEmail);
      summaries.replaceAll(it -> it.with(addressed.get(it.letter().eventId()), subjects));
    } catch (OrderServiceException e) {
      log.debug("Listing dead letters without their titles and former recipients", e);
    }
    return summaries;
  }

  /** A bounced copy has no payload, so its address comes from the settings. */
  private DeadLetterSummary withRecipientOfCopy(DeadLetterSummary summary) {
    UUID email = summary.letter().eventId();
    UUID original = email == null ? null : queries.copyOf(email).orElse(null);
    if (email == null || original == null) {
      return summary;
    }
    String to =
        StoredEvent.of(queries.content(summary.letter().id()).payload())
            .text(DerivedEvents.COPY_TO);
    if (to == null) {
      to =
          kinds.copyRecipient(Objects.requireNonNull(summary.kind()), email, original).orElse(null);
    }
    return summary.asCopyTo(to == null ? null : MaskedAddress.of(to));
  }

  private DeadLetterSummary lookUp(DeadLetterSummary known, UUID event, UUID aggregate) {
    String type = known.letter().type(); // null once the ledger has pruned the email
    boolean requested = EventTypes.isRequested(type);
    // order-service does not know the id of a resend, which is stored under its aggregate's id.
    RequestedEmail email =
        requested || type == null
            ? orders.email(event).or(() -> orders.email(aggregate)).orElse(null)
            : null;
    if (email != null) {
      return new DeadLetterSummary(
          known.letter(),
          email.kind(),
          email.key(),
          email.orderId() == null,
          email.orderNumber(),
          false,
          MaskedAddress.of(email.to()),
          known.messageId(),
          known.mayHaveArrived(),
          known.handled(),
          null);
    }
    Order order = orders.order(aggregate);
    return new DeadLetterSummary(
        known.letter(),
        known.kind(),
        known.key(),
        false,
        order.orderNumber(),
        false,
        requested ? null : MaskedAddress.of(order.customerEmail()),
        known.messageId(),
        known.mayHaveArrived(),
        known.handled(),
        null);
  }

  private DeadLetterSummary fromPayload(DeadLetter deadLetter, boolean handled) {
    StoredEvent event = StoredEvent.of(queries.content(deadLetter.id()).payload());
    String address = event.text("customerEmail");
    boolean requested = event.uuid("emailId") != null;
    String type =
        requested
            ? EventTypes.qualifiedType(EventTypes.REQUESTED, event.text("kind"))
            : Objects.requireNonNullElse(deadLetter.type(), EventTypes.RECEIPT);
    boolean mayHaveArrived = queries.mayHaveArrived(deadLetter);
    return new DeadLetterSummary(
        deadLetter,
        deadLetter.eventId() == null ? null : kinds.nameOf(type),
        requested ? event.text("key") : null,
        event.isStandalone(),
        event.text("orderNumber"),
        false,
        address == null || Recipient.of(address) instanceof Recipient.Withheld
            ? null
            : MaskedAddress.of(address),
        mayHaveArrived || deadLetter.cause() == Cause.OUTCOME_UNKNOWN
            ? messageId(deadLetter, event.content(), kinds.brandOf(type, event))
            : null,
        mayHaveArrived,
        handled,
        null);
  }

  /** A repeated report was mailed under the id of the other event, if at all. */
  private @Nullable String messageId(
      DeadLetter deadLetter, Content content, @Nullable String brand) {
    UUID eventId = deadLetter.eventId();
    if (eventId == null || deadLetter.reason() == FailureReason.REPORTED_AGAIN) {
      return null;
    }
    if (content instanceof Content.Mime mime && mime.messageId() != null) {
      return mime.messageId();
    }
    return templates
        .sender(brand)
        .map(from -> Mailbox.parse(from).messageId(eventId))
        .orElse("<" + eventId + "@");
  }
}
