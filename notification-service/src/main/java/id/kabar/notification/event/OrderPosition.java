package id.kabar.notification.event;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The place of an email among those of its order.
 *
 * @param sequence from 1; lower numbers are sent first
 * @param follows the preceding event, which may not have arrived yet; the order's id if only its
 *     sequence number is known; null if there is nothing to wait for
 * @param copyOf set for the shop's copy, which neither waits for nor delays any other email
 */
public record OrderPosition(int sequence, @Nullable UUID follows, @Nullable UUID copyOf) {}
