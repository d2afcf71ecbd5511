package id.kabar.support.digest;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.addresses.MailboxAddress;

/** The digest that replaces an erased or expired address. It is stored, so it must not change. */
public final class AddressDigest {

  private AddressDigest() {}

  /** The salt keeps the digests of one address in two orders from being linked. */
  public static String of(MailboxAddress address, String salt) {
    return Sha256.hex((salt + "\n" + address.normalized()).getBytes(UTF_8));
  }
}
