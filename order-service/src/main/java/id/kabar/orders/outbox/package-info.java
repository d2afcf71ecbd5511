/**
 * Appends an event to {@code outbox_event} in the caller's transaction ({@code Outbox}), and wakes
 * the relays after the commit ({@code WakeUpNotifier}). outbox-relay publishes the events to Kafka.
 * The shop's own table belongs to {@code shopoutbox}.
 */
@NullMarked
package id.kabar.orders.outbox;

import org.jspecify.annotations.NullMarked;
