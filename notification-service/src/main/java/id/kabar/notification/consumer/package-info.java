/** Moves events from Kafka to the inbox, and monitors topic identity and offsets. */
@NullMarked
package id.kabar.notification.consumer;

import org.jspecify.annotations.NullMarked;
