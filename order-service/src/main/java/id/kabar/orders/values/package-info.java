/**
 * The values that orders, emails and events share: a customer's address, name and locale, and the
 * parts of a receipt.
 */
@NullMarked
package id.kabar.orders.values;

import org.jspecify.annotations.NullMarked;
