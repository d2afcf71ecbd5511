/**
 * Which provider may be called now, and how often: the sending state that all instances share, the
 * fallback, permits and the rate limit, with the endpoint, health and metrics that show them.
 */
@NullMarked
package id.kabar.notification.sending.state;

import org.jspecify.annotations.NullMarked;
