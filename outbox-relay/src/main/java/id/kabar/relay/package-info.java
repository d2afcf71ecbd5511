/**
 * Publishes committed outbox events to Kafka; order-service writes them. This package holds only
 * the application and what its subpackages share, and depends on none of them.
 */
@NullMarked
package id.kabar.relay;

import org.jspecify.annotations.NullMarked;
