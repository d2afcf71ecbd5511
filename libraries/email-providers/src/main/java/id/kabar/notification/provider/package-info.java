/**
 * The interface of email providers, and a subpackage for each provider. A provider reports the
 * result of a call; notification-service's {@code sending.failure} decides what follows. {@code
 * mime}, {@code options} and {@code conversion} read a shop's MIME message, and {@code plugin}
 * loads further providers.
 */
@NullMarked
package id.kabar.notification.provider;

import org.jspecify.annotations.NullMarked;
