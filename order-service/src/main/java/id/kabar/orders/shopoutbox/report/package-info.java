/**
 * Applies the rows of the shop's outbox as reports, by the rules of the API. It defines the types
 * of report, and does not depend on the packages that read the table.
 */
@NullMarked
package id.kabar.orders.shopoutbox.report;

import org.jspecify.annotations.NullMarked;
