package id.kabar.orders.order.request;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.Problem;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.Cancellation;
import id.kabar.orders.order.NewOrder;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.correction.OrderCorrections;
import id.kabar.orders.order.history.OrderFollowUps;
import id.kabar.orders.order.payment.OrderPayments;
import id.kabar.orders.recovery.RecoveryState;
import id.kabar.orders.recovery.RowOrigin;
import id.kabar.orders.security.Caller;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Carries out valid reports, whether they arrive over HTTP or through the shop's outbox. */
@Component
public class OrderRequests {

  private final OrderPayments payments;
  private final OrderFollowUps followUps;
  private final OrderCorrections corrections;
  private final RecoveryState recovery;
  private final Caller caller;
  private final DuplicateQueue duplicates = new DuplicateQueue(Duration.ofSeconds(10));

  OrderRequests(
      OrderPayments payments,
      OrderFollowUps followUps,
      OrderCorrections corrections,
      RecoveryState recovery,
      Caller caller) {
    this.payments = payments;
    this.followUps = followUps;
    this.corrections = corrections;
    this.recovery = recovery;
    this.caller = caller;
  }

  /**
   * Places an order.
   *
   * @param repeatable whether an existing order is accepted even without payLater or a revision
   */
  public Recorded<Order> place(PlaceOrder request, boolean repeatable) {
    request.requireNoPayment();
    caller.requireOwn(request.customerEmail());
    if (request.orderNumber() != null && caller.customer() != null) {
      // A customer who took a future number would block the payment of that order.
      throw Problem.NOT_ALLOWED.exception(
          "A customer token cannot set orderNumber. Omit it, or use the shop's token.");
    }
    recovery.noteReport();
    if (request.isPaidLater()) {
      caller.requireWholeShop(); // the confirmation shows payment instructions from the request
      return payments.placeToPayLater(
          request.toNewOrder(),
          RowOrigin.timeOf(request.orderedAt()),
          request.isSilent(),
          request.attachments());
    }
    return repeatable || request.revision() != null
        ? payments.placeUnlessPlaced(request.toNewOrder())
        : new Recorded<>(payments.place(request.toNewOrder()), true);
  }

  public Recorded<Order> pay(PlaceOrder request) {
    caller.requireWholeShop();
    recovery.noteReport();
    NewOrder order = request.toNewOrder();
    return duplicates.run(
        requireNonNull(order.orderNumber()),
        () -> payments.placeAndPay(order, request.payment(), request.attachments()));
  }

  public Recorded<Order> cancel(ReportCancellation request) {
    caller.requireWholeShop();
    recovery.noteReport();
    return payments.cancelOnce(
        new OrderSelector(
            null,
            request.orderNumber(),
            request.customerEmail(),
            FolderName.textOf(request.brand())),
        new Cancellation(request.revision(), RowOrigin.timeOf(request.cancelledAt())),
        Boolean.FALSE.equals(request.notifies()),
        request.attachments());
  }

  public Recorded<OrderRefunded> refund(@Nullable UUID id, RefundOrder request) {
    caller.requireWholeShop();
    var selector =
        new OrderSelector(
            id, request.orderNumber(), request.customerEmail(), FolderName.textOf(request.brand()));
    return followUps.refund(selector, request.toNewRefund(), request.attachments());
  }

  public Recorded<? extends ParcelEvent> ship(@Nullable UUID id, ShipOrder request) {
    caller.requireWholeShop();
    var selector =
        new OrderSelector(
            id, request.orderNumber(), request.customerEmail(), FolderName.textOf(request.brand()));
    return followUps.ship(selector, request.parcel(), request.attachments());
  }

  /**
   * Corrects an address.
   *
   * @param rowKey null unless the request is a row of the shop's outbox
   */
  public Recorded<Order> correct(
      @Nullable UUID id, CorrectAddress request, @Nullable String rowKey) {
    caller.requireWholeShop();
    var selector = new OrderSelector(id, request.orderNumber(), null);
    if (request.requestedBy() == null) { // the runbook has support repeat its own
      recovery.noteReport();
    }
    return rowKey == null
        ? corrections.correct(selector, request.toNewCorrection(caller.name()))
        : corrections.correctOnce(selector, request.toNewCorrection("shop-outbox"), rowKey);
  }
}
