/**
 * Moves events from Kafka to the inbox, monitors topic identity and offsets, and holds the
 * service's admin client. {@code deadletter} writes and reads the dead-letter topic.
 */
@NullMarked
package id.kabar.notification.kafka;

import org.jspecify.annotations.NullMarked;
