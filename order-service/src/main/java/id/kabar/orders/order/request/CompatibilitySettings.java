package id.kabar.orders.order.request;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Behavior that older clients rely on.
 *
 * @param orderNotPending Whether a repeated payment or cancellation returns the problem type
 *     order-not-pending instead of order-already-paid or order-already-cancelled.
 */
@ConfigurationProperties("orders.compatibility")
record CompatibilitySettings(@DefaultValue("false") boolean orderNotPending) {}
