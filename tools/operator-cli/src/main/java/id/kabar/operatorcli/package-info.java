/**
 * The commands that operate a deployment through its HTTP APIs. Nothing here starts a server or
 * connects to a database or Kafka.
 */
@NullMarked
package id.kabar.operatorcli;

import org.jspecify.annotations.NullMarked;
