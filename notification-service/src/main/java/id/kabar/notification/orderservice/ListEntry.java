package id.kabar.notification.orderservice;

import static java.util.Objects.requireNonNullElse;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An id in the list of corrected and erased orders.
 *
 * @param digest of the order's latest address, if the id is {@linkplain Listing#keyOf the key of
 *     its number}
 */
record ListEntry(UUID id, boolean erased, @Nullable String digest, @Nullable Instant confirmedAt) {

  static ListEntry of(UUID id, boolean erased) {
    return new ListEntry(id, erased, null, null);
  }

  static ListEntry of(AddressState address) {
    return new ListEntry(
        Listing.keyOf(address.order()),
        false,
        address.digest(),
        requireNonNullElse(address.confirmedAt(), Instant.EPOCH));
  }

  /** An entry only grows, as in add-corrected-orders.sql. */
  ListEntry merge(ListEntry added) {
    boolean replaces =
        added.confirmedAt != null
            && (confirmedAt == null || !added.confirmedAt.isBefore(confirmedAt));
    ListEntry latest = replaces ? added : this;
    return new ListEntry(id, erased || added.erased, latest.digest, latest.confirmedAt);
  }
}
