/**
 * Decides what a failed call means and what follows for the email. Nothing here does I/O; {@code
 * state} stores what follows for the provider.
 *
 * <p>A {@code Diagnosis} is what one reply shows. {@code FailureDetector} compares it with other
 * calls and returns the verdict, a {@code Failure}, which says whether all emails wait. It passes
 * server errors to {@code ProviderBreaker}, the circuit breaker. {@code RetryPolicy} turns the
 * verdict into the email's result, such as 26 hours of retries after a shared refusal. {@code
 * RepeatPolicy} decides before every call whether an email that may have been accepted is sent
 * again.
 *
 * <p>Three parts of the policy need the database, and are elsewhere:
 *
 * <ul>
 *   <li>{@code inbox.FailedCalls} compares the calls of all instances, and so decides which refused
 *       emails get the 26 hours.
 *   <li>The first two emails of such a series are dead letters by then. {@code AccountRejections},
 *       in {@code recovery.redelivery}, returns them to the inbox.
 *   <li>A long outage ends in dead letters: {@code inbox.OutageHold} moves the waiting emails
 *       there, and {@code Redrives} replays them when the provider recovers.
 * </ul>
 */
@NullMarked
package id.kabar.notification.sending.failure;

import org.jspecify.annotations.NullMarked;
