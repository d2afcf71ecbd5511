/**
 * The events that this service publishes, as the schemas in docs/events describe them. {@code
 * EventIds} derives each id from its report, so that a repeated report causes no second email.
 */
@NullMarked
package id.kabar.orders.event;

import org.jspecify.annotations.NullMarked;
