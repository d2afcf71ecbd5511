package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An event of an order, as order-service rebuilds it.
 *
 * @param eventId null for a payment that 0.1.0 recorded
 * @param type the CloudEvents type
 * @param state WAITING, PUBLISHED or DISCARDED
 * @param waitsFor why it is not published yet
 * @param until when publishing is retried
 * @param data the complete event, including its personal fields
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record OrderEvent(
    @Nullable UUID eventId,
    String type,
    Instant occurredAt,
    String state,
    @Nullable String waitsFor,
    @Nullable Instant until,
    ObjectNode data) {}
