/**
 * Decides what a failed call means and what follows for the email. Nothing here does I/O; {@code
 * state} stores what follows for the provider.
 *
 * <p>A {@code Diagnosis} is what one reply shows. {@code FailureDetector} compares it with other
 * calls and returns the verdict, a {@code Failure}, which says whether all emails wait. It passes
 * server errors to {@code ProviderBreaker}, the circuit breaker. {@code RetryPolicy} turns the
 * verdict into the email's result, such as 26 hours of retries after a refusal that {@code
 * FailedCalls} has marked as shared. {@code RepeatPolicy} decides before every call whether an
 * email that may have been accepted is sent again.
 */
@NullMarked
package id.kabar.notification.sending.failure;

import org.jspecify.annotations.NullMarked;
