/**
 * Polls the table and hands its rows to the package {@code report}. Start with {@code
 * ShopOutboxReader}, whose thread also runs the recovery and the pruning.
 */
@NullMarked
package id.kabar.orders.shopoutbox.reading;

import org.jspecify.annotations.NullMarked;
