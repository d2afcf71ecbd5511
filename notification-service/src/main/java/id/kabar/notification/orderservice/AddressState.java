package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What order-service knows about an order's address, without the address.
 *
 * @param order the number, which a lost order keeps when it is reported again; or else the id
 * @param confirmedAt the latest erasure or correction, even one to the same address
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record AddressState(
    String order, String digest, @Nullable Instant confirmedAt, boolean correctionFailed) {

  /** The stored form of a state that order-service has listed. */
  record Confirmed(String digest, Instant confirmedAt) {}

  /** Whether the order has another address, although nothing has confirmed that one since. */
  boolean hasLost(Confirmed known) {
    return !digest.equals(known.digest())
        && (confirmedAt == null || confirmedAt.isBefore(known.confirmedAt()));
  }
}
