/**
 * The interface of email providers, and one subpackage per protocol. A provider reports the result
 * of a call; {@code sending.failure} decides what follows.
 */
@NullMarked
package id.kabar.notification.provider;

import org.jspecify.annotations.NullMarked;
