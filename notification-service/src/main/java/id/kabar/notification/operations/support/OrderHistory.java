package id.kabar.notification.operations.support;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the emails of an order, or to a standalone email. The order's own fields are
 * null for a standalone email, and while order-service is unavailable.
 *
 * @param orderId for a standalone email, the email's id
 * @param kind of a standalone email; null for an order
 * @param key of a standalone email; null for an order
 * @param reference the shop's label of a standalone email
 * @param verdict one line on the email that most needs attention, or else the latest
 * @param brand null for the default brand
 * @param customer or the recipient of a standalone email; masked unless the full address was
 *     requested
 * @param dataExpiredAt when that person's data expired; null again after a correction
 * @param steps in chronological order
 * @param waits what has not happened yet, and why
 * @param note why the history may be incomplete
 * @param resent only after a correction with {@code sendFailed}: the number of resends to the
 *     submitted address since the order has had it, whichever request queued them
 * @param addressReplaced only after a correction: whether another correction or an erasure has
 *     already replaced the submitted address; absent if the order could not be read again
 * @param unchanged only after "arrived" and "handled": whether the email was already closed
 */
record OrderHistory(
    UUID orderId,
    @Nullable String kind,
    @Nullable String key,
    @Nullable String reference,
    String verdict,
    @Nullable String status,
    @Nullable String orderNumber,
    @Nullable String brand,
    @Nullable Long totalAmount,
    @Nullable String currency,
    @Nullable String customer,
    @Nullable Instant dataExpiredAt,
    List<EmailStatus> emails,
    List<Step> steps,
    List<Wait> waits,
    @Nullable String note,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long resent,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean addressReplaced,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean unchanged) {}
