package id.kabar.notification.event;

import java.util.regex.Pattern;

/** The syntax check for recipient addresses. */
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
}
