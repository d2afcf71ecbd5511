/**
 * Stores, reads and closes dead letters, and copies them to the dead-letter topic. {@code
 * inbox.Results} moves a failed email here, in the transaction of its result.
 */
@NullMarked
package id.kabar.notification.deadletter;

import org.jspecify.annotations.NullMarked;
