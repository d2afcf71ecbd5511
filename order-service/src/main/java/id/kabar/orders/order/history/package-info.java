/** Stores, publishes and rebuilds the events of an order, and records its refunds and shipments. */
@NullMarked
package id.kabar.orders.order.history;

import org.jspecify.annotations.NullMarked;
