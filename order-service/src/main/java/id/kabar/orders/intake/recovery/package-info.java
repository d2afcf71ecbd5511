/**
 * What Kabar's database must know to recover from the shop's outbox, and what a restore leaves
 * unchecked. The package {@code shopoutbox} compares the rows.
 */
@NullMarked
package id.kabar.orders.intake.recovery;

import org.jspecify.annotations.NullMarked;
