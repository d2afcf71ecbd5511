package id.kabar.notification.history;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to resend one email of an order.
 *
 * @param email the id of that email; the receipt if absent
 * @param to a corrected address; the order's own if absent
 * @param key the id of the new email; repeating a request with the same key sends nothing
 */
record ResendRequest(
    @Nullable UUID email, @Nullable String to, @Nullable String reason, @Nullable UUID key) {}
