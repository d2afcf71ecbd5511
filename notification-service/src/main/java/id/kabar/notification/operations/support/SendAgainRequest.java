package id.kabar.notification.operations.support;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request to send one email again.
 *
 * @param key required; repeating a request with the same key sends nothing
 * @param to another recipient for this email only
 * @param toCustomer whether to send it to the order's customer, even if it went to another address
 * @param acceptDuplicate required if the email may have arrived
 */
record SendAgainRequest(
    @Nullable UUID key,
    @Nullable String to,
    @Nullable Boolean toCustomer,
    @Nullable String reason,
    @Nullable Boolean acceptDuplicate) {}
