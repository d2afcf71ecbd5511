/**
 * Keeps the payments, refunds and shipments that the API has rejected, because their customers got
 * no email. It observes requests and responses, and takes no part in handling them.
 */
@NullMarked
package id.kabar.orders.rejection;

import org.jspecify.annotations.NullMarked;
