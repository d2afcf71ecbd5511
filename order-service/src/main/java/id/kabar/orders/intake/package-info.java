/**
 * What Kabar keeps about the arrival of a report: its origin, its rejection, and what a recovery
 * needs. It does not depend on orders.
 */
@NullMarked
package id.kabar.orders.intake;

import org.jspecify.annotations.NullMarked;
