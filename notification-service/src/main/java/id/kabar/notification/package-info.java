/**
 * Sends one email per order event.
 *
 * <ul>
 *   <li>The way of an email: {@code kafka} consumes an {@code event}, {@code inbox} deduplicates
 *       and queues it, {@code content} composes its email, {@code sending} calls the provider, and
 *       {@code deadletter} keeps what has failed.
 *   <li>When something was lost: {@code recovery} and, for this service's database, {@code
 *       restore}.
 *   <li>For people: {@code status} derives an email's state, {@code operations} shows and changes
 *       it, and {@code web} signs them in.
 *   <li>Shared: {@code orderservice}, {@code settings} and {@code store}.
 * </ul>
 *
 * <p>{@code provider} and {@code oauth} are in libraries/email-providers.
 */
@NullMarked
package id.kabar.notification;

import org.jspecify.annotations.NullMarked;
