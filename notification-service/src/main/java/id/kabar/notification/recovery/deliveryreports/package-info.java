/**
 * Collects delivery reports from webhooks, a mailbox and message searches. The formats are in
 * {@code provider}, and {@code inbox.Results} changes the emails' states.
 */
@NullMarked
package id.kabar.notification.recovery.deliveryreports;

import org.jspecify.annotations.NullMarked;
