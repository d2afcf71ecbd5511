package id.kabar.notification.recovery.redelivery;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.inbox.NewEmails;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy.Decision;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.web.MaskedAddress;
import id.kabar.support.addresses.StoredAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Builds the new email that {@link RedeliveryPolicy} has decided on, from the complete event. */
@Component
class Resends {

  private static final Logger log = LoggerFactory.getLogger(Resends.class);

  private final LockedEmails locked;
  private final EmailKinds kinds;
  private final NewEmails emails;
  private final ResendQueue queue;
  private final OrderService orders;
  private final InstantSource clock;

  Resends(
      LockedEmails locked,
      EmailKinds kinds,
      NewEmails emails,
      ResendQueue queue,
      OrderService orders,
      InstantSource clock) {
    this.locked = locked;
    this.kinds = kinds;
    this.emails = emails;
    this.queue = queue;
    this.orders = orders;
    this.clock = clock;
  }

  /** Runs in the transaction of {@link LockedEmails}. */
  void enqueue(Decision.SendNew decision, RedeliveryRequest request) {
    // Under its new id, nothing would recognize it as the duplicate of an email that was lost.
    locked.requireCheckedLedger();
    OrderEvent event = decision.event();
    OrderRecords records = decision.email().records();
    // Only the reading that the decision was based on shows whether an address is a one-off.
    boolean redirected =
        !StoredAddress.fold(decision.recipient()).equals(StoredAddress.fold(event.recipient()));
    OrderEvent current = withPersonalData(event);
    String recipient = redirected ? decision.recipient() : current.recipient();
    UUID original =
        records.emailsAbout(event).stream()
            .filter(each -> each.resentAt() == null)
            .map(StoredEmail::eventId)
            .findFirst()
            .orElse(event.eventId());
    String type = EventTypes.qualifiedType(event.type(), event.kind());
    var source =
        new Envelope(
            requireNonNullElse(original, request.key()),
            request.order(),
            type,
            EventJson.write(current.data()));
    if (!event.isForCustomer()
        && (redirected || records.emailsAbout(event).stream().anyMatch(records::isRedirected))) {
      // First, so that no email goes to an address by which it cannot be erased.
      orders.addRecipient(requireNonNull(event.emailId()), recipient);
    }
    String oneOff = redirected ? recipient : null;
    queue.resend(
        new Resend(
            emails.resend(DerivedEvents.resend(source, request.key(), oneOff, clock.instant())),
            original,
            request.operator(),
            request.reason(),
            MaskedAddress.of(recipient),
            redirected,
            superseded(event, records)));
    log.info(
        "Operator {} resent the {} email of {}",
        request.operator(),
        kinds.nameOf(type),
        request.order());
  }

  /** Reads the event again, so a correction or an erasure may have changed it. */
  private OrderEvent withPersonalData(OrderEvent listed) {
    OrderEvent current = orders.complete(listed);
    if (!current.hasPersonalData()) {
      throw new RedeliveryRejected(
          current.dataExpiredAt() == null ? Obstacle.ERASED : Obstacle.CUSTOMER_DATA_EXPIRED);
    }
    return current;
  }

  /** If the resend fails too, it gets a dead letter of its own. */
  private static List<Long> superseded(OrderEvent event, OrderRecords records) {
    return Stream.concat(
            records.emailsAbout(event).stream()
                .flatMap(each -> records.deadLetterOf(each.eventId()).stream()),
            records.unreadable(event))
        .map(DeadLetter::id)
        .toList();
  }
}
