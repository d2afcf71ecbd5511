/** The authenticated HTTP client for order-service. Its callers define what they request. */
@NullMarked
package id.kabar.notification.orderservice;

import org.jspecify.annotations.NullMarked;
