package id.kabar.orders.order;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import jakarta.persistence.Embeddable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The address of an order, and the addresses that it had before corrections, oldest first.
 *
 * @param expiredEmails the digests of all of them, from an expiry until the next correction
 */
@Embeddable
record Recipient(
    String customerEmail,
    @Nullable List<String> formerEmails,
    @Nullable List<String> expiredEmails) {

  EmailAddress current() {
    return new EmailAddress(customerEmail);
  }

  EmailAddress original() {
    return all().findFirst().orElseThrow();
  }

  boolean isErased() {
    return current().equals(EmailAddress.ERASED);
  }

  boolean isExpired() {
    return expiredEmails != null;
  }

  Recipient correctedTo(EmailAddress address) {
    return new Recipient(address.value(), all().map(EmailAddress::value).distinct().toList(), null);
  }

  /** An expired order takes only the digest, because it would keep the address forever. */
  Recipient withFormer(EmailAddress address, String salt) {
    if (expiredEmails == null) {
      return correctedTo(address).correctedTo(current());
    }
    ErasedAddress digest =
        ErasedAddress.parse(address.value()).orElse(ErasedAddress.of(address, salt, List.of()));
    return new Recipient(
        customerEmail,
        null,
        Stream.concat(expiredEmails.stream(), Stream.of(digest.stored())).toList());
  }

  Stream<EmailAddress> all() {
    Stream<String> former = Stream.ofNullable(formerEmails).flatMap(List::stream);
    return (expiredEmails == null
            ? Stream.concat(former, Stream.of(customerEmail))
            : expiredEmails.stream())
        .map(EmailAddress::new);
  }

  @Override
  public String toString() {
    return "(a recipient)";
  }
}
