package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.event.NewEmail;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A new email that an operator sends in place of, or in addition to, an earlier one.
 *
 * @param original the email that is resent; null for a receipt whose event id is unknown
 * @param recipient masked
 * @param redirected whether the recipient is not the event's
 * @param supersedes the dead letters that this email closes
 */
record Resend(
    NewEmail email,
    @Nullable UUID original,
    String operator,
    String reason,
    String recipient,
    boolean redirected,
    List<Long> supersedes) {}
