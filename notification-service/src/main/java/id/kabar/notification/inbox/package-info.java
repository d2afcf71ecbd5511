/** The queue of unsent emails: enqueue, claim, record the result. It calls no provider. */
@NullMarked
package id.kabar.notification.inbox;

import org.jspecify.annotations.NullMarked;
