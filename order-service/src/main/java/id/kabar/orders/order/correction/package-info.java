/** Corrects the addresses of orders, and lists the changed ones for notification-service. */
@NullMarked
package id.kabar.orders.order.correction;

import org.jspecify.annotations.NullMarked;
