/** The whole way of an order: placed, paid, mailed. */
@NullMarked
package id.kabar.benchmarks.payments;

import org.jspecify.annotations.NullMarked;
