/** Moves events from Kafka to the inbox, and monitors topic identity and offsets. */
@NullMarked
package id.kabar.notification.kafka;

import org.jspecify.annotations.NullMarked;
