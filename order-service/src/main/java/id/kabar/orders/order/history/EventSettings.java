package id.kabar.orders.order.history;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Which events are published, and what they contain.
 *
 * @param addresses Whether events contain personal fields: address, name, items, template data,
 *     refund reason and tracking details. If false, these never reach Kafka, and
 *     notification-service requests them from order-service.
 * @param cancellations Whether cancelling an order by its id publishes OrderCancelled, which sends
 *     the customer a cancellation email.
 */
@ConfigurationProperties("orders.events")
public record EventSettings(
    @DefaultValue("true") boolean addresses, @DefaultValue("false") boolean cancellations) {}
