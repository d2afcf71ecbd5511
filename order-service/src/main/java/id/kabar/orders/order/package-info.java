/**
 * Orders, their state changes and the services that record them. A state change and its outbox
 * event are one transaction. The HTTP API is in {@code web}.
 */
@NullMarked
package id.kabar.orders.order;

import org.jspecify.annotations.NullMarked;
