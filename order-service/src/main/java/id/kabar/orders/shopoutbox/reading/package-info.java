/**
 * Polls the table and hands its rows to the package {@code report}. Start with {@code
 * ShopOutboxReader}; {@code ReaderLoop} runs it.
 */
@NullMarked
package id.kabar.orders.shopoutbox.reading;

import org.jspecify.annotations.NullMarked;
