package id.kabar.notification.event;

import org.jspecify.annotations.Nullable;

/**
 * What is stored as the address of an email: an address, or one of three placeholders. The texts of
 * the placeholders are stored, and order-service writes them too, so they must not change.
 */
public sealed interface Recipient {

  String WITHHELD = "ask-order-service@kabar.invalid";
  String ERASED = "erased@kabar.invalid";
  String EXPIRED = "expired@kabar.invalid";

  /** Any text but a placeholder. It need not be a {@linkplain Addresses#isValid valid} address. */
  record Present() implements Recipient {}

  /** The event omits its personal fields, which must be fetched from order-service. */
  record Withheld() implements Recipient {}

  /** The customer was erased, and gets no email. */
  record Erased() implements Recipient {}

  /** The retention of the address has ended. Unlike an erasure, that cancels no email. */
  record Expired() implements Recipient {}

  static Recipient of(String stored) {
    return switch (stored) {
      case WITHHELD -> new Withheld();
      case ERASED -> new Erased();
      case EXPIRED -> new Expired();
      default -> new Present();
    };
  }

  static boolean isErased(@Nullable String stored) {
    return stored != null && of(stored) instanceof Erased;
  }
}
