/** Exports a customer's personal data, or removes it from every table of this service. */
@NullMarked
package id.kabar.orders.erasure;

import org.jspecify.annotations.NullMarked;
