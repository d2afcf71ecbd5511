/** Removes a customer's personal data from every table of this service. */
@NullMarked
package id.kabar.orders.privacy.erasure;

import org.jspecify.annotations.NullMarked;
