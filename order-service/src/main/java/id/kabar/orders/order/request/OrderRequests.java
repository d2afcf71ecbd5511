package id.kabar.orders.order.request;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.Problem;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.origin.RowPosition;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.intake.recovery.TableEnd;
import id.kabar.orders.order.Cancellation;
import id.kabar.orders.order.NewOrder;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.correction.OrderCorrections;
import id.kabar.orders.order.history.OrderFollowUps;
import id.kabar.orders.order.history.Submission;
import id.kabar.orders.order.payment.OrderCancellations;
import id.kabar.orders.order.payment.OrderPayments;
import id.kabar.orders.security.Caller;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Carries out valid reports, whether they arrive over HTTP or through the shop's outbox. */
@Component
public class OrderRequests {

  private static final String SECOND_PAYMENT =
      "is over a day after this order's payment, so no receipt was sent; give each renewal its own orderNumber";

  private final OrderPayments payments;
  private final OrderCancellations cancellations;
  private final OrderFollowUps followUps;
  private final OrderCorrections corrections;
  private final RecoveryState recovery;
  private final Caller caller;
  private final DuplicateQueue duplicates = new DuplicateQueue(Duration.ofSeconds(10));

  OrderRequests(
      OrderPayments payments,
      OrderCancellations cancellations,
      OrderFollowUps followUps,
      OrderCorrections corrections,
      RecoveryState recovery,
      Caller caller) {
    this.payments = payments;
    this.cancellations = cancellations;
    this.followUps = followUps;
    this.corrections = corrections;
    this.recovery = recovery;
    this.caller = caller;
  }

  /** Places an order. Only a row may repeat one that has neither payLater nor a revision. */
  public Recorded<Order> place(PlaceOrder request, Origin origin) {
    request.requireNoPayment();
    caller.requireOwn(request.customerEmail());
    if (request.orderNumber() != null && caller.customer() != null) {
      // A customer who took a future number would block the payment of that order.
      throw Problem.NOT_ALLOWED.exception(
          "A customer token cannot set orderNumber. Omit it, or use the shop's token.");
    }
    recovery.noteReport(origin);
    if (request.isPaidLater()) {
      caller.requireWholeShop(); // the confirmation shows payment instructions from the request
      return payments.placeToPayLater(
          request.toNewOrder(),
          origin.timeOf(request.orderedAt()),
          request.isSilent(),
          new Submission(origin.reporting(request.orderedAt()), request.attachments()));
    }
    return origin instanceof RowOrigin || request.revision() != null
        ? payments.placeUnlessPlaced(request.toNewOrder(), origin)
        : new Recorded<>(payments.place(request.toNewOrder(), origin), true);
  }

  public Recorded<Order> pay(PlaceOrder request, Origin origin) {
    caller.requireWholeShop();
    recovery.noteReport(origin);
    NewOrder order = request.toNewOrder();
    var report = new Submission(origin.reporting(request.paidAt()), request.attachments());
    Recorded<Order> paid =
        duplicates.run(
            requireNonNull(order.orderNumber()),
            () -> payments.placeAndPay(order, request.payment(origin), report));
    return request.paidAt() != null && paid.value().wasPaidLongBefore(request.paidAt())
        ? paid.ignoring("paidAt", SECOND_PAYMENT)
        : paid;
  }

  public Recorded<Order> cancel(ReportCancellation request, Origin origin) {
    caller.requireWholeShop();
    recovery.noteReport(origin);
    return cancellations.cancelOnce(
        new OrderSelector(
            null,
            request.orderNumber(),
            request.customerEmail(),
            FolderName.textOf(request.brand())),
        new Cancellation(request.revision(), origin.timeOf(request.cancelledAt())),
        Boolean.FALSE.equals(request.notifies()),
        new Submission(origin.reporting(request.cancelledAt()), request.attachments()));
  }

  public Recorded<OrderRefunded> refund(@Nullable UUID id, RefundOrder request, Origin origin) {
    caller.requireWholeShop();
    var selector =
        new OrderSelector(
            id, request.orderNumber(), request.customerEmail(), FolderName.textOf(request.brand()));
    var report = new Submission(origin.reporting(request.refundedAt()), request.attachments());
    return followUps.refund(selector, request.toNewRefund(origin), report);
  }

  public Recorded<? extends ParcelEvent> ship(@Nullable UUID id, ShipOrder request, Origin origin) {
    caller.requireWholeShop();
    var selector =
        new OrderSelector(
            id, request.orderNumber(), request.customerEmail(), FolderName.textOf(request.brand()));
    var report = new Submission(origin.reporting(request.shippedAt()), request.attachments());
    return followUps.ship(selector, request.parcel(origin), report);
  }

  public Recorded<Order> correct(
      @Nullable UUID id, CorrectAddress request, boolean hasKey, TableEnd end) {
    caller.requireWholeShop();
    // Without a row for it, the runbook has support repeat its own.
    if (request.requestedBy() == null && !recovery.keepsChanges()) {
      recovery.noteReport(Origin.Http.REQUEST);
    }
    RowPosition position = end.now();
    Recorded<Order> corrected =
        corrections.correct(
            new OrderSelector(id, request.orderNumber(), null),
            request.toNewCorrection(caller.name()),
            hasKey,
            position);
    String number = corrected.value().orderNumber();
    if (number != null && position.id() != null) {
      end.outrankRetries(number);
    }
    return corrected;
  }
}
