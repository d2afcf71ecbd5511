/** Finds the done rows that Kabar's database has lost. */
@NullMarked
package id.kabar.orders.shopoutbox.recovery;

import org.jspecify.annotations.NullMarked;
