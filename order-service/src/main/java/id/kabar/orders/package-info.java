/** Starts order-service. Each subpackage is one feature; begin with {@code order}. */
@NullMarked
package id.kabar.orders;

import org.jspecify.annotations.NullMarked;
