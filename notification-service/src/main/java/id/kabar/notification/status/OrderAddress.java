package id.kabar.notification.status;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.Recipient;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of an order's addresses an email went to. One pair of addresses in 65,536 has the
 * same hash, so no guard against duplicates may depend on the result.
 *
 * @param current null or a placeholder if it is unknown, erased or expired
 * @param corrections when the order's address was corrected
 */
public record OrderAddress(@Nullable String current, List<Instant> corrections) {

  /** For the emails of an event that is not for the order's customer. */
  public static final OrderAddress NOT_FOLLOWED = new OrderAddress(null, List.of());

  /** The shop's copies and the resends to one-off addresses do not follow the order. */
  Destination destinationOf(StoredEmail email, OrderRecords records) {
    if (corrections.isEmpty() || email.copyOf() != null || records.isRedirected(email)) {
      return Destination.CURRENT;
    }
    return RecordedCall.of(email, records).stream()
        .map(this::destinationOf)
        .reduce(Destination::or)
        .orElseThrow();
  }

  Destination destinationOf(RecordedCall call) {
    Short hash = call.recipientHash();
    if (hash != null && current != null && isAddress(current)) {
      return Addresses.hasHash(current, hash) ? Destination.CURRENT : Destination.FORMER;
    }
    if (correctionsAfter(call.end()) > 0) {
      return Destination.FORMER;
    }
    return correctionsAfter(call.start()) > 0 ? Destination.EITHER : Destination.CURRENT;
  }

  long correctionsAfter(Instant time) {
    return corrections.stream().filter(time::isBefore).count();
  }

  private static boolean isAddress(String text) {
    return Recipient.of(text) instanceof Recipient.Present && Addresses.isValid(text);
  }

  /** Omits the address, because this text may be logged. */
  @Override
  public String toString() {
    return "OrderAddress";
  }
}
