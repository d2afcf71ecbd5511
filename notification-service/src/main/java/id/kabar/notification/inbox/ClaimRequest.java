package id.kabar.notification.inbox;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How many emails to claim, and what the claim means.
 *
 * @param lifetime after which another instance may take the claim over
 * @param sendingThrough null if the caller uses {@link MayBeSentMarks} before it sends; otherwise
 *     the claim itself records that this provider may have the email, which saves a statement per
 *     email where idempotency keys make a repeat safe
 * @param fixedBytes the size of the fixed attachments, by event type
 */
public record ClaimRequest(
    Lane lane,
    int limit,
    Duration lifetime,
    @Nullable String sendingThrough,
    Map<String, Long> fixedBytes) {}
