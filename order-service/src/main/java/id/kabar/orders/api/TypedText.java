package id.kabar.orders.api;

/** Text as people type and paste it. */
public final class TypedText {

  /** Control characters, halves of characters, and what reverses the direction of nearby text. */
  static final String UNPRINTABLE = "\\p{Cc}\\p{Cs}\\u202a-\\u202e\\u2066-\\u2069";

  /** A regular expression for a run of characters that one line of text must not have. */
  public static final String NOT_IN_A_LINE = "[" + UNPRINTABLE + "\\p{Zl}\\p{Zp}]+";

  private TypedText() {}

  /**
   * Without what cannot be seen around it: spaces of any kind, no-break ones too, line ends, and
   * marks such as those of a text's direction, which come along when an address is copied.
   */
  public static String trimmed(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && cannotBeSeen(text.charAt(start))) {
      start++;
    }
    while (end > start && cannotBeSeen(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  private static boolean cannotBeSeen(char c) {
    return Character.isWhitespace(c)
        || Character.isSpaceChar(c)
        || Character.getType(c) == Character.FORMAT;
  }
}
