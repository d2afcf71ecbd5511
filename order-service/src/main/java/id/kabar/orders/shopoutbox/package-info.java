/**
 * The table {@code kabar_outbox} in the shop's database, as operators see it. Each job on the table
 * has its own subpackage: the way of a row begins in {@code reading}, and {@code report} applies
 * it.
 */
@NullMarked
package id.kabar.orders.shopoutbox;

import org.jspecify.annotations.NullMarked;
