/**
 * Where a report came from: an HTTP request, or a row of the shop's outbox with its key and
 * position. The package {@code recovery} stores what a restore needs of it.
 */
@NullMarked
package id.kabar.orders.intake.origin;

import org.jspecify.annotations.NullMarked;
