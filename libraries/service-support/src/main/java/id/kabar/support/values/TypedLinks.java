package id.kabar.support.values;

import java.util.regex.Pattern;

/**
 * Finds links in a name or an address. Anyone can order for a stranger's email address, and could
 * otherwise have the shop mail a link to that stranger.
 */
public final class TypedLinks {

  /** Leaves out abbreviations, such as {@code Jl.Melati}, {@code Co.KG} and {@code RT.03}. */
  private static final String END_OF_HOST =
      "\\.[a-z]{2}|[\\p{IsLatin}\\d-]{4}\\.[a-z]{3,24}|\\d\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}"
          + "|\\.(?i:com|net|org|info|biz|app|top|xyz|shop|site|link|click|online|co|io|ly|me)";

  /**
   * A scheme, www, or a host with a path or a query; a host alone may be a company's name. A host
   * is read only from its first character, which keeps the time linear.
   */
  private static final Pattern LINK =
      Pattern.compile(
          "(?:(?i:https?|ftp)?://|(?<![a-zA-Z])(?i:www)\\.[\\p{L}\\d]"
              + "|(?<![\\p{IsLatin}\\w.-])[\\p{IsLatin}\\w.-]++(?<="
              + END_OF_HOST
              + ")(?::\\d{1,5})?(?:/|\\?\\w++=))"
              + "[^\\s\\p{Z}\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]*+");

  private TypedLinks() {}

  public static boolean occurIn(String text) {
    return LINK.matcher(text).find();
  }

  /** Returns a line without its links, and without the spaces that they leave. */
  public static String removeFrom(String line) {
    return occurIn(line) ? LINK.matcher(line).replaceAll("").replaceAll(" +", " ").strip() : line;
  }
}
