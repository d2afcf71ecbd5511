/** A customer's address, name and locale: parsed once, and kept out of logs. */
@NullMarked
package id.kabar.orders.values.customer;

import org.jspecify.annotations.NullMarked;
