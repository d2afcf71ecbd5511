/**
 * Accounts for every event that should cause an email (K-7): compares order-service's event feed
 * with the ledger and recovers missing events. It also schedules and reports the restore detection
 * of {@code restore}.
 */
@NullMarked
package id.kabar.notification.recovery.reconciliation;

import org.jspecify.annotations.NullMarked;
