/**
 * Reads the table {@code kabar_outbox} in the shop's database and hands its rows to the package
 * {@code report}. Start with {@code ShopOutboxReader}.
 */
@NullMarked
package id.kabar.orders.shopoutbox;

import org.jspecify.annotations.NullMarked;
