/**
 * Takes emails from the inbox to the provider, and records the results.
 *
 * <ol>
 *   <li>{@code SendLoop} has {@code Claimer} claim due emails, in the order that {@code Turns}
 *       decides.
 *   <li>{@code Dispatcher} gives each email a {@code Job}, a thread and a permit. {@code Drafts}
 *       composes a message that waits for its permit.
 *   <li>{@code EmailSender} makes the attempt: {@code EmailPreparer} builds the email, {@code
 *       ProviderCalls} sends it, and {@code Outcomes} names the result.
 *   <li>During the call, {@code MayBeSentWriter} marks the email "may be sent", unless its claim
 *       did.
 *   <li>{@code ResultWriter} records the result in the ledger.
 * </ol>
 *
 * <p>The package {@code state} has the providers' states, and {@code failure} the circuit breaker
 * and the policies for retries.
 */
@NullMarked
package id.kabar.notification.sending;

import org.jspecify.annotations.NullMarked;
