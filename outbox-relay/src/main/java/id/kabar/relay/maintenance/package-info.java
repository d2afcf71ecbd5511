/** Runs the periodic tasks beside publishing. */
@NullMarked
package id.kabar.relay.maintenance;

import org.jspecify.annotations.NullMarked;
