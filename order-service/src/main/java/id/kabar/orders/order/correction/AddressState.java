package id.kabar.orders.order.correction;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Lets notification-service notice a failed or lost correction without storing an address.
 *
 * @param order the number, which a lost order keeps when it is reported again; or else the id
 * @param digest of the address and the order, with the database's random value
 * @param confirmedAt the latest erasure or correction, even one to the same address
 * @param correctionFailed whether a failed row of the shop's outbox may replace the address
 */
public record AddressState(
    String order, String digest, @Nullable Instant confirmedAt, boolean correctionFailed) {}
