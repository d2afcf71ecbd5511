/**
 * The queue of unsent emails: enqueue, claim, record the result. It also writes the ledger, the
 * table {@code processed_event}, which remembers an email after it has left the queue. It calls no
 * provider. The SQL functions are in the module's schema.sql.
 */
@NullMarked
package id.kabar.notification.inbox;

import org.jspecify.annotations.NullMarked;
