package id.kabar.orders.order.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.orders.order.Cancellation;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.NewOrder;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.Orders;
import id.kabar.orders.order.Payment;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.order.history.GivenHistory;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.order.history.Submission;
import id.kabar.orders.order.request.GivenRequests;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reports that name a brand for an order that has none. */
class LateBrandTest {

  private static final Clock CLOCK = Clock.systemUTC();
  private static final Submission NO_FILES = Submission.overHttp(null);
  private static final UUID ID = new UUID(0, 1);
  private static final OrderSelector WITH_BRAND = new OrderSelector(ID, null, null, "dhl");

  private final Order order = new Order(ID, request("null"), CLOCK);
  private final Orders orders = mock();
  private final VisibleOrders visible = mock();
  private final OrderEvents events = mock();
  private final OrderPayments payments =
      new OrderPayments(
          new OrderNumbers(orders, events, mock(), mock(), UUID::randomUUID, CLOCK),
          visible,
          events,
          CLOCK);
  private final OrderCancellations cancellations =
      new OrderCancellations(visible, events, mock(), CLOCK);

  @BeforeEach
  void storeOrder() {
    when(events.namespace()).thenReturn(ID);
    when(orders.findLockedByOrderNumber("1")).thenReturn(Optional.of(order));
    when(visible.lock(WITH_BRAND)).thenReturn(order);
    when(visible.lockToPayOrCancel(ID)).thenReturn(order);
    when(events.saveAndAppendToOutbox(any(), any(), any()))
        .thenAnswer(call -> new Recorded<Order>(call.getArgument(0), true));
    when(events.recorded(any(), anyBoolean(), any(), any()))
        .thenAnswer(call -> new Recorded<Object>(call.getArgument(0), call.getArgument(1)));
  }

  @Test
  void shipmentSetsNoBrand() {
    order.confirm(null, false, ID, CLOCK);

    GivenHistory.followUps(visible, events, CLOCK)
        .ship(WITH_BRAND, GivenRequests.parcel("{'reference': 's'}"), NO_FILES);

    assertThat(order.brand()).isNull();
  }

  @Test
  void cancellationByIdSetsNoBrand() {
    cancellations.cancel(ID, "dhl", Cancellation.NOW, NO_FILES);

    assertThat(order.brand()).isNull();
  }

  @Test
  void reportedCancellationSetsNoBrand() {
    cancellations.cancelOnce(WITH_BRAND, Cancellation.NOW, true, NO_FILES);

    assertThat(order.brand()).isNull();
  }

  @Test
  void repeatedPaymentWarnsThatItsBrandIsIgnored() {
    order.pay(Payment.NOW, ID, CLOCK);

    assertThat(payments.placeAndPay(request("null"), Payment.NOW, NO_FILES).ignored()).isNull();
    assertThat(payments.placeAndPay(request("'tee'"), Payment.NOW, NO_FILES).ignored())
        .isNotNull()
        .extracting(Mismatch.Difference::field)
        .isEqualTo("brand");
    assertThat(order.brand()).isNull();
  }

  private static NewOrder request(String brand) {
    return GivenRequests.order(
        "{'orderNumber': '1', 'customerEmail': 'a@example.com', 'totalAmount': 1, 'currency': 'EUR', 'brand': %s}"
            .formatted(brand));
  }
}
