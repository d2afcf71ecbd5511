package id.kabar.notification.web;

import id.kabar.notification.event.Recipient;

/** An address as operators see it unless they ask for the whole, which is noted. */
public final class MaskedAddress {

  private MaskedAddress() {}

  /** {@code budi@example.com} becomes {@code b***@example.com}. */
  public static String of(String address) {
    if (Recipient.of(address) instanceof Recipient.Expired) {
      return "(address expired)";
    }
    int at = address.lastIndexOf('@');
    return at < 1
        ? "***"
        : Character.toString(address.codePointAt(0)) + "***" + address.substring(at);
  }
}
