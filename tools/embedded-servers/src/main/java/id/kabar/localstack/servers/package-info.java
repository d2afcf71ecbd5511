/**
 * Starts, stops, kills and freezes PostgreSQL, Kafka and other servers as processes, and creates
 * Kabar's roles and databases. It does not depend on the services.
 */
@NullMarked
package id.kabar.localstack.servers;

import org.jspecify.annotations.NullMarked;
