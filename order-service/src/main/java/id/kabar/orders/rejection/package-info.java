/**
 * Keeps the requests and the rows of the shop's outbox that were rejected, because their customers
 * got no email. It observes reports and their outcomes, and takes no part in handling them.
 */
@NullMarked
package id.kabar.orders.rejection;

import org.jspecify.annotations.NullMarked;
