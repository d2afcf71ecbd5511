/**
 * Keeps the requests and the rows of the shop's outbox that were rejected, because their customers
 * got no email. A rejected order or payment can also withhold the later rows of its number.
 */
@NullMarked
package id.kabar.orders.intake.rejection;

import org.jspecify.annotations.NullMarked;
