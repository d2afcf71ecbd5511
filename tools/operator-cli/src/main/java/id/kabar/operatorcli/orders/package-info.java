/** The commands for the history of an order, rejected reports, reconciliation and erasure. */
@NullMarked
package id.kabar.operatorcli.orders;

import org.jspecify.annotations.NullMarked;
