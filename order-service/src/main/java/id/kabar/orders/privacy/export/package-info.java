/** Exports a customer's personal data, and omits whatever may be another person's. */
@NullMarked
package id.kabar.orders.privacy.export;

import org.jspecify.annotations.NullMarked;
