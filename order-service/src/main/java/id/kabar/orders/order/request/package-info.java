/**
 * What the API and the shop's outbox share: the bodies of reports, their use cases, and the problem
 * of each rejection.
 */
@NullMarked
package id.kabar.orders.order.request;

import org.jspecify.annotations.NullMarked;
