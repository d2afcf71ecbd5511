/**
 * Accounts for every event that should cause an email (K-7): compares order-service's event feed
 * with the ledger, recovers missing events, and detects a ledger that went back in time. Emails are
 * queued through {@code store} and sent by {@code delivery}.
 */
@NullMarked
package id.kabar.notification.reconciliation;

import org.jspecify.annotations.NullMarked;
