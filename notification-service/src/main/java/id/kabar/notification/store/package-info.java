/** Every write to the inbox, the ledger and the dead letters, one method per transition. */
@NullMarked
package id.kabar.notification.store;

import org.jspecify.annotations.NullMarked;
