/** Carries erasures into the rows of the shop's outbox. */
@NullMarked
package id.kabar.orders.shopoutbox.erasure;

import org.jspecify.annotations.NullMarked;
