/** Finds the done rows that Kabar's database has lost, and writes those of requested changes. */
@NullMarked
package id.kabar.orders.shopoutbox.recovery;

import org.jspecify.annotations.NullMarked;
