/** The consumer of the Debezium baseline: Spring Kafka and a {@code processed_event} table. */
@NullMarked
package id.kabar.benchmarks.consumer;

import org.jspecify.annotations.NullMarked;
