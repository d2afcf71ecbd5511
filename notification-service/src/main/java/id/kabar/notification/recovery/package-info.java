/**
 * Gets an email sent or settled when something was lost: {@code redelivery} sends dead letters and
 * sent emails again, {@code reconciliation} fetches the events that never arrived, and {@code
 * deliveryreports} learns from the provider what became of an email.
 */
@NullMarked
package id.kabar.notification.recovery;

import org.jspecify.annotations.NullMarked;
