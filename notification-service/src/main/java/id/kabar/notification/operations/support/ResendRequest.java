package id.kabar.notification.operations.support;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request to resend one email.
 *
 * @param email the id of that email; if absent, the requested email in the route, or else the
 *     receipt
 * @param to another recipient; that email's if absent
 * @param correctAddress whether {@code to} also becomes the order's address
 * @param key the id of the new email; repeating a request with the same key sends nothing
 */
record ResendRequest(
    @Nullable UUID email,
    @Nullable String to,
    @Nullable Boolean correctAddress,
    @Nullable String reason,
    @Nullable UUID key) {}
