package id.kabar.orders.order;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.Problem;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.receipt.Receipt;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Persistable;

/**
 * An order is PENDING until it is paid or cancelled; a paid order can be refunded and shipped. Each
 * transition checks its rules before it changes anything. The caller holds the row lock.
 */
@Entity(name = "ShopOrder")
@Table(name = "orders")
@DynamicUpdate // a payment does not write the items again
class Order implements Persistable<UUID> {

  @Id private UUID id;

  @Version private @Nullable Integer version;

  private @Nullable String orderNumber;
  private String customerEmail;
  private @Nullable String customerName;
  private @Nullable String customerLocale;
  private long totalAmount;
  private String currency;
  @Embedded private @Nullable Receipt receipt;

  @Enumerated(EnumType.STRING)
  private OrderStatus status;

  private Instant createdAt;
  private @Nullable Instant paidAt;
  private long refundedAmount;

  private @Nullable UUID paymentEventId;
  private int followUps;
  private @Nullable UUID lastEventId;
  private @Nullable Instant lastEventAt;

  @SuppressWarnings("NullAway.Init") // Hibernate sets the fields
  protected Order() {}

  Order(UUID id, PlaceOrder request, Clock clock) {
    this.id = id;
    this.orderNumber = request.orderNumber();
    this.customerEmail = request.customerEmail().value();
    this.totalAmount = request.totalAmount();
    this.currency = request.currencyCode();
    this.status = OrderStatus.PENDING;
    this.createdAt = now(clock);
    takeDetails(request);
  }

  /**
   * Pays the order, or throws {@link OrderNotPending}.
   *
   * @param namespace distinguishes this installation's event ids
   */
  OrderPaid pay(UUID namespace, Clock clock) {
    changeStatus(OrderStatus.PAID);
    paidAt = now(clock);
    // An order that a failover lost is created again with a new id, but with the same number.
    paymentEventId =
        orderNumber == null
            ? EventIds.ofOrder(id, "payment")
            : eventIdByNumber(namespace, orderNumber, "payment");
    return new OrderPaid(paymentEventId, snapshot());
  }

  /** Cancels the order, or throws {@link OrderNotPending}. */
  OrderCancelled cancel(UUID namespace, Clock clock) {
    changeStatus(OrderStatus.CANCELLED);
    UUID eventId =
        orderNumber == null
            ? EventIds.ofOrder(id, "cancellation")
            : eventIdByNumber(namespace, orderNumber, "cancellation");
    return new OrderCancelled(eventId, snapshot(), now(clock));
  }

  /** Cancellations are published only if a setting enables them. */
  void markPublished(OrderCancelled event) {
    lastEventId = event.eventId();
    lastEventAt = event.occurredAt();
  }

  /** Refunds part of a paid order, up to what has not been refunded yet. */
  OrderRefunded refund(RefundOrder request, Clock clock) {
    requirePaid("refunded");
    long refundable = totalAmount - refundedAmount;
    if (request.amount() > refundable) {
      throw Conflicts.refundTooLarge(request.amount(), refundable, totalAmount);
    }
    refundedAmount += request.amount();
    UUID eventId = followUpEventId("refund", request.reference(), request.amount().toString());
    Instant now = now(clock);
    return new OrderRefunded(
        eventId,
        snapshot(),
        now,
        advance(eventId, now),
        request.reference(),
        request.amount(),
        refundedAmount,
        unlessErased(request.reason()));
  }

  /** Ships all or part of a paid order. */
  OrderShipped ship(ShipOrder request, Clock clock) {
    requirePaid("shipped");
    UUID eventId = followUpEventId("shipment", request.reference());
    Instant now = now(clock);
    return new OrderShipped(
        eventId,
        snapshot(),
        now,
        advance(eventId, now),
        request.reference(),
        unlessErased(request.carrier()),
        unlessErased(request.trackingNumber()),
        unlessErased(request.trackingUrl()));
  }

  /** Rejects a payment that has this order's number but another customer or amount. */
  void requireSameAs(PlaceOrder request) {
    List<InvalidField> differences = new ArrayList<>();
    if (!isErased() && !customerEmail().isSameMailbox(request.customerEmail())) {
      differences.add(new InvalidField("customerEmail", "differs from the order's"));
    }
    if (request.totalAmount() != totalAmount) {
      differences.add(Conflicts.difference("totalAmount", request.totalAmount(), totalAmount));
    }
    if (!request.currencyCode().equals(currency)) {
      differences.add(Conflicts.difference("currency", request.currencyCode(), currency));
    }
    if (!differences.isEmpty()) {
      throw Conflicts.paymentMismatch(id, differences);
    }
  }

  /**
   * Takes the optional fields that the request supplies. Only a pending order that is not erased
   * changes.
   *
   * @throws InvalidRequest if the resulting items and data exceed their size limit
   */
  void takeDetails(PlaceOrder request) {
    if (status != OrderStatus.PENDING || isErased()) {
      return;
    }
    Receipt merged = receipt().updatedBy(request.receipt());
    if (merged.bytes() > Receipt.MAX_BYTES) {
      throw tooLarge(merged, request);
    }
    receipt = merged;
    if (request.customerName() != null) {
      customerName = request.customerName().value();
    }
    if (request.customerLocale() != null) {
      customerLocale = request.customerLocale().value();
    }
  }

  private static InvalidRequest tooLarge(Receipt merged, PlaceOrder request) {
    String message =
        "would bring the pending order's items and data to %s bytes as JSON; the limit is %s"
            .formatted(merged.bytes(), Receipt.MAX_BYTES);
    return new InvalidRequest(
        List.of(new InvalidField(request.data() == null ? "items" : "data", message)));
  }

  private void changeStatus(OrderStatus next) {
    if (status != OrderStatus.PENDING) {
      throw new OrderNotPending(this, next);
    }
    status = next;
  }

  private void requirePaid(String action) {
    if (status != OrderStatus.PAID) {
      throw Problem.ORDER_NOT_PAID.exception(
          "Order %s is %s; only a PAID order can be %s.".formatted(id, status, action));
    }
  }

  /**
   * Includes customer and amount, so that a lost number that the shop reuses for another order is
   * still mailed.
   */
  private UUID eventIdByNumber(UUID namespace, String number, String event) {
    return EventIds.named(
        namespace, event, number, customerEmail().mailbox(), Long.toString(totalAmount), currency);
  }

  private UUID followUpEventId(String... names) {
    return EventIds.named(requireNonNullElse(paymentEventId, id), names);
  }

  private EventPosition advance(UUID eventId, Instant now) {
    boolean first = followUps == 0;
    followUps++;
    var position =
        new EventPosition(
            followUps + 1,
            paymentEventId,
            first ? paymentEventId : lastEventId,
            requireNonNull(first ? paidAt : lastEventAt));
    lastEventId = eventId;
    lastEventAt = now;
    return position;
  }

  /** A second erasure could not find this order by its address. */
  private @Nullable String unlessErased(@Nullable String personal) {
    return isErased() ? null : personal;
  }

  /**
   * PostgreSQL's precision, so that a response is the same before and after the order is stored.
   */
  private static Instant now(Clock clock) {
    return clock.instant().truncatedTo(ChronoUnit.MICROS);
  }

  OrderSnapshot snapshot() {
    return new OrderSnapshot(
        id,
        customerEmail().forMailServers(),
        totalAmount,
        currency,
        paidAt,
        customerLocale,
        customerName == null ? null : new CustomerName(customerName),
        orderNumber,
        receipt());
  }

  Optional<OrderCancelled> publishedCancellation() {
    return status == OrderStatus.CANCELLED && lastEventId != null
        ? Optional.of(new OrderCancelled(lastEventId, snapshot(), requireNonNull(lastEventAt)))
        : Optional.empty();
  }

  /** Hibernate loads an embeddable whose columns are all null as null. */
  Receipt receipt() {
    return requireNonNullElse(receipt, Receipt.EMPTY);
  }

  boolean isErased() {
    return customerEmail().equals(EmailAddress.ERASED);
  }

  boolean hasFollowUps() {
    return followUps > 0;
  }

  /**
   * Saves Spring Data a select, and a reflective lookup that throws an exception for each order.
   */
  @Override
  public boolean isNew() {
    return version == null;
  }

  @Override
  public UUID getId() {
    return id;
  }

  UUID id() {
    return id;
  }

  @Nullable String orderNumber() {
    return orderNumber;
  }

  EmailAddress customerEmail() {
    return new EmailAddress(customerEmail);
  }

  OrderStatus status() {
    return status;
  }

  Instant createdAt() {
    return createdAt;
  }

  @Nullable Instant paidAt() {
    return paidAt;
  }

  long refundedAmount() {
    return refundedAmount;
  }

  @Nullable UUID paymentEventId() {
    return paymentEventId;
  }
}
