/**
 * Lets a client retry after a lost response: requests with the same Idempotency-Key take effect
 * once and get the same response. It does not depend on orders.
 */
@NullMarked
package id.kabar.orders.api.idempotency;

import org.jspecify.annotations.NullMarked;
