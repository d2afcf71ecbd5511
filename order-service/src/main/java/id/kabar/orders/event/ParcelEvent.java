package id.kabar.orders.event;

/** An event about one shipment. */
public sealed interface ParcelEvent extends OrderEvent permits OrderShipped, OrderTrackingAdded {

  Parcel parcel();
}
