/**
 * Decides what a failed call means and what follows for the email. Nothing here does I/O; {@code
 * state} stores what follows for the provider.
 */
@NullMarked
package id.kabar.notification.sending.failure;

import org.jspecify.annotations.NullMarked;
