/** Detects that the ledger went back in time, and puts the affected emails in doubt. */
@NullMarked
package id.kabar.notification.ledger;

import org.jspecify.annotations.NullMarked;
