/** The optional details of an order that its emails show: items, charges and template data. */
@NullMarked
package id.kabar.orders.values.receipt;

import org.jspecify.annotations.NullMarked;
