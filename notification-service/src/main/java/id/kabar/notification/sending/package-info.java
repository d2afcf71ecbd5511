/**
 * Takes emails from the inbox to the provider, and records the results. In order: {@code SendLoop},
 * {@code Claimer}, {@code Dispatcher}, {@code EmailSender}, {@code ProviderCalls}, {@code
 * MayBeSentWriter}, {@code ResultWriter}. {@code Lanes} limits the large emails. It uses {@code
 * state}, and both use {@code failure}.
 */
@NullMarked
package id.kabar.notification.sending;

import org.jspecify.annotations.NullMarked;
