/** Stores, reads and closes dead letters, and copies them to the dead-letter topic. */
@NullMarked
package id.kabar.notification.deadletter;

import org.jspecify.annotations.NullMarked;
