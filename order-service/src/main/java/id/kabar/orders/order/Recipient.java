package id.kabar.orders.order;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import jakarta.persistence.Embeddable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The address of an order, and the addresses that it had before corrections, oldest first. */
@Embeddable
record Recipient(String customerEmail, @Nullable List<String> formerEmails) {

  EmailAddress current() {
    return new EmailAddress(customerEmail);
  }

  EmailAddress original() {
    return all().findFirst().orElseThrow();
  }

  boolean isErased() {
    return current().equals(EmailAddress.ERASED);
  }

  /** An erased order matches every address, so that a repeated request stays harmless. */
  boolean matches(EmailAddress address, String salt) {
    return isErased() || all().anyMatch(each -> ErasedAddress.matches(each.value(), address, salt));
  }

  boolean matches(ErasedAddress digest, String salt) {
    return all()
        .anyMatch(
            each ->
                digest.replacesSameAs(each.value())
                    || ErasedAddress.matches(digest.stored(), each, salt));
  }

  boolean hasOnlyDigestOf(EmailAddress address, String salt) {
    return !isErased() && matches(address, salt) && all().noneMatch(address::isSameMailbox);
  }

  Recipient correctedTo(EmailAddress address) {
    return new Recipient(address.value(), all().map(EmailAddress::value).distinct().toList());
  }

  private Stream<EmailAddress> all() {
    return Stream.concat(
            Stream.ofNullable(formerEmails).flatMap(List::stream), Stream.of(customerEmail))
        .map(EmailAddress::new);
  }

  @Override
  public String toString() {
    return "(a recipient)";
  }
}
