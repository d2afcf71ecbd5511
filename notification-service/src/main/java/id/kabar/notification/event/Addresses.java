package id.kabar.notification.event;

import id.kabar.support.addresses.MailboxAddress;
import java.util.regex.Pattern;

/** The syntax check and the hash of recipient addresses. */
public final class Addresses {

  private static final int MAX_LENGTH = 254;

  /** Control characters could end a header early. */
  private static final Pattern ADDRESS =
      Pattern.compile("[^\\s\\p{Cntrl}@,;<>]+@[^\\s\\p{Cntrl}@,;<>]+");

  private Addresses() {}

  /** Returns whether the text is exactly one address, without a display name. */
  public static boolean isValid(String text) {
    return text.length() <= MAX_LENGTH && ADDRESS.matcher(text).matches();
  }

  /** The same for all spellings of a mailbox. Its low 16 bits are stored, so it must not change. */
  public static int hash(String address) {
    return MailboxAddress.of(address).normalized().hashCode();
  }

  /** Whether the text is an address whose stored hash is this one. */
  public static boolean hasHash(String text, short stored) {
    return isValid(text) && (short) hash(text) == stored;
  }
}
