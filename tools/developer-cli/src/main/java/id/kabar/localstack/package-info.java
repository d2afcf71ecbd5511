/**
 * Runs the services, PostgreSQL and Kafka as processes of one machine, without Docker, for the
 * {@code kabar} command and the system tests.
 */
@NullMarked
package id.kabar.localstack;

import org.jspecify.annotations.NullMarked;
