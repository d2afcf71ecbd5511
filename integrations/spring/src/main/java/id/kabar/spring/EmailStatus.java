package id.kabar.spring;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of one row of {@code kabar_outbox}, which is an email to one recipient.
 *
 * @param id the row's id
 * @param state what became of the email
 * @param time when Kabar last processed the row, or else when it was inserted. The table does not
 *     record when an email was sent
 * @param reason why the email waits, was rejected or needs attention, if Kabar has reported that
 */
public record EmailStatus(long id, EmailState state, Instant time, @Nullable String reason) {}
