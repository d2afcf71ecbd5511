/**
 * Moves committed outbox events to Kafka. Writing them is the business of order-service.
 *
 * <p>To read: a {@link id.kabar.relay.Worker} repeats {@link id.kabar.relay.OutboxRelay}'s batch,
 * in which {@link id.kabar.relay.Outbox} claims and marks events, and {@link
 * id.kabar.relay.Publisher} sends them.
 */
@NullMarked
package id.kabar.relay;

import org.jspecify.annotations.NullMarked;
