/**
 * Decides what a failed call means and what follows for the email. Nothing here does I/O; {@code
 * state} stores what follows for the provider.
 *
 * <p>{@code FailureClassifier} reads the provider's report, {@code FailureDetector} compares it
 * with other calls and returns a {@code Failure}, and {@code RetryPolicy} turns that into a result.
 * {@code RepeatPolicy} decides before every call whether an email that may have been accepted is
 * sent again.
 */
@NullMarked
package id.kabar.notification.sending.failure;

import org.jspecify.annotations.NullMarked;
