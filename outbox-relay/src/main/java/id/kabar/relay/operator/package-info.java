/** The operators' HTTP API: outbox status, pause, parked events and replays. */
@NullMarked
package id.kabar.relay.operator;

import org.jspecify.annotations.NullMarked;
