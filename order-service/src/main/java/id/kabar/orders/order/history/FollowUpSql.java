package id.kabar.orders.order.history;

/** Reads the refunds and parcels of an order without their details, which may be large. */
final class FollowUpSql {

  private static final String WITHOUT_DETAILS =
      " t, json_populate_record(t, '{\"details\": null}') r where t.order_id = :orderId";

  static final String REFUNDS = "select r.* from refund" + WITHOUT_DETAILS;
  static final String SHIPMENTS = "select r.* from shipment" + WITHOUT_DETAILS;
  static final String TRACKING_UPDATES = "select r.* from tracking_update" + WITHOUT_DETAILS;

  private FollowUpSql() {}
}
