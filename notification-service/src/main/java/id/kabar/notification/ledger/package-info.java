/** Detects that the ledger has lost records, and marks the emails that may have been sent. */
@NullMarked
package id.kabar.notification.ledger;

import org.jspecify.annotations.NullMarked;
