/**
 * Publishes claimed events to Kafka. A {@link id.kabar.relay.publish.Worker} repeats the batch of
 * {@link id.kabar.relay.publish.OutboxRelay}: claim, send, mark published.
 */
@NullMarked
package id.kabar.relay.publish;

import org.jspecify.annotations.NullMarked;
