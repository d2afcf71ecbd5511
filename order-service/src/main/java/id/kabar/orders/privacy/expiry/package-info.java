/**
 * Removes customers' personal data after a retention period. Unlike an erasure, an expiry stops no
 * email, and is not announced to notification-service.
 */
@NullMarked
package id.kabar.orders.privacy.expiry;

import org.jspecify.annotations.NullMarked;
