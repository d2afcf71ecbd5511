/**
 * The values that the other packages read from an event: its ids and type ({@code Envelope}), its
 * payload ({@code StoredEvent}, and {@code ParsedEvent} during an attempt), what its email is made
 * from ({@code Content}), whether it has an address ({@code Recipient}), and the report behind it
 * ({@code ReportKey}). The package {@code content} composes the email.
 */
@NullMarked
package id.kabar.notification.event;

import org.jspecify.annotations.NullMarked;
