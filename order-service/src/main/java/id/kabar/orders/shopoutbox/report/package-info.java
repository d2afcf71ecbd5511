/**
 * Applies reports that do not arrive over HTTP, by the rules of the API. Each feature registers its
 * own types of report; reading the shop's outbox is the job of another package.
 */
@NullMarked
package id.kabar.orders.shopoutbox.report;

import org.jspecify.annotations.NullMarked;
