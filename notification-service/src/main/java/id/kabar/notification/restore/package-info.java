/**
 * Detects that the ledger has lost records in a restore or failover, and marks the emails that may
 * have been sent. On an ordinary day, {@code inbox} writes the ledger.
 */
@NullMarked
package id.kabar.notification.restore;

import org.jspecify.annotations.NullMarked;
