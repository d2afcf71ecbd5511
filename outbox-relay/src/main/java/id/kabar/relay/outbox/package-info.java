/** Claims events and marks them published in PostgreSQL. Knows nothing of Kafka. */
@NullMarked
package id.kabar.relay.outbox;

import org.jspecify.annotations.NullMarked;
