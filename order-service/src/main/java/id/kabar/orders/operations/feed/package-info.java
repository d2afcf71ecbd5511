/**
 * The event feed, against which notification-service reconciles its ledger. It lists events and
 * their publication state; events are delivered through the outbox, not through the feed.
 */
@NullMarked
package id.kabar.orders.operations.feed;

import org.jspecify.annotations.NullMarked;
