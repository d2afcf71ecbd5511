package id.kabar.orders.order.request;

import id.kabar.orders.api.Requests;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.order.NewOrder;
import id.kabar.orders.order.NewRefund;

/** Request defaults and converted request bodies, without a Spring context. */
public final class GivenRequests {

  private GivenRequests() {}

  public static NewOrder order(String body) {
    return Requests.read(body, PlaceOrder.class).toNewOrder();
  }

  public static NewRefund refund(String body) {
    return Requests.read(body, RefundOrder.class).toNewRefund(Origin.Http.REQUEST);
  }

  public static Parcel parcel(String body) {
    return Requests.read(body, ShipOrder.class).parcel(Origin.Http.REQUEST);
  }
}
