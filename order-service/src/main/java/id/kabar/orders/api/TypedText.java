package id.kabar.orders.api;

/** Text as people type and paste it. */
public final class TypedText {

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
