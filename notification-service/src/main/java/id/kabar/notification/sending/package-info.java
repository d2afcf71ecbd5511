/** The send loop, the failure policy, the shared sending state and the rate limit. */
@NullMarked
package id.kabar.notification.sending;

import org.jspecify.annotations.NullMarked;
