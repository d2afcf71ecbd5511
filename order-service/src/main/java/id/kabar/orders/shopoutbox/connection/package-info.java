/** Connects to the shop's database, and names the cause of a failure. */
@NullMarked
package id.kabar.orders.shopoutbox.connection;

import org.jspecify.annotations.NullMarked;
