/**
 * Records the emails that a shop requests by kind and key, with or without an order. Only
 * notification-service knows which kinds exist.
 */
@NullMarked
package id.kabar.orders.email;

import org.jspecify.annotations.NullMarked;
