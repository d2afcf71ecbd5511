/** What the columns of {@code kabar_outbox} mean, and the statements that several jobs share. */
@NullMarked
package id.kabar.orders.shopoutbox.table;

import org.jspecify.annotations.NullMarked;
