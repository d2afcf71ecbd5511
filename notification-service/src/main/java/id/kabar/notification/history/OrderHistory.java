package id.kabar.notification.history;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the emails of an order. The order's own fields are null while order-service
 * is unavailable.
 *
 * @param verdict one line on the email that most needs attention, or else the latest
 * @param customer masked unless the full address was requested
 * @param steps in chronological order
 * @param waits what has not happened yet, and why
 * @param note why the history may be incomplete
 */
record OrderHistory(
    UUID orderId,
    String verdict,
    @Nullable String status,
    @Nullable String orderNumber,
    @Nullable Long totalAmount,
    @Nullable String currency,
    @Nullable String customer,
    List<EmailStatus> emails,
    List<Step> steps,
    List<Wait> waits,
    @Nullable String note) {}
