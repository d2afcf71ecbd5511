/** The events that this service publishes, as the schemas under docs/events describe them. */
@NullMarked
package id.kabar.orders.event;

import org.jspecify.annotations.NullMarked;
