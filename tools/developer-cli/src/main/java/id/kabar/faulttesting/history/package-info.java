/**
 * Checks the guarantees after a run, by reading the tables, the topics and the provider's inbox. It
 * shares no class with the services.
 */
@NullMarked
package id.kabar.faulttesting.history;

import org.jspecify.annotations.NullMarked;
