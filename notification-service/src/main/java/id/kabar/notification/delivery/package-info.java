/** The send loop, the failure policy, the shared sending state and the rate limit. */
@NullMarked
package id.kabar.notification.delivery;

import org.jspecify.annotations.NullMarked;
