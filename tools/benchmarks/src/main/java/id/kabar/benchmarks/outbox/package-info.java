/** The relays that are compared, and the loads under which they are. */
@NullMarked
package id.kabar.benchmarks.outbox;

import org.jspecify.annotations.NullMarked;
