/**
 * Wakes the workers when a writer has committed events. Correctness never depends on it: the
 * workers also poll.
 */
@NullMarked
package id.kabar.relay.wakeup;

import org.jspecify.annotations.NullMarked;
