package id.kabar.notification.operations.support;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.settings.Mailbox;
import id.kabar.notification.web.Problems;
import id.kabar.support.addresses.MailboxAddress;
import id.kabar.support.addresses.StoredAddress;
import org.jspecify.annotations.Nullable;

/** The field {@code to} of an operator's request. */
final class TypedAddress {

  private TypedAddress() {}

  static @Nullable String optional(@Nullable String typed) {
    return typed == null || typed.isBlank() ? null : read(typed);
  }

  /** An event may have any spelling of the mailbox. */
  static StoredAddress spellings(String typed) {
    return new StoredAddress(MailboxAddress.of(read(typed)).spellings());
  }

  /** Returns the address as it is written in an SMTP envelope. */
  static String read(String typed) {
    String text = typed.strip();
    if (!Addresses.isValid(text)) {
      throw Problems.badRequest("to: must be one address, such as ani@example.com");
    }
    try {
      return Mailbox.ofAddress(text).address();
    } catch (IllegalArgumentException e) {
      throw Problems.badRequest("to: has an invalid domain or an invalid character before the @");
    }
  }
}
