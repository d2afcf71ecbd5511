/** Sends emails again: replays, resends and automatic retries. It knows no HTTP. */
@NullMarked
package id.kabar.notification.recovery.redelivery;

import org.jspecify.annotations.NullMarked;
