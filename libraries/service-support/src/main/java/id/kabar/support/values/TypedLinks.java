package id.kabar.support.values;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds links in a name or an address. Anyone can order for a stranger's email address, and could
 * otherwise have the shop mail a link to that stranger.
 */
public final class TypedLinks {

  private static final String COUNTRY =
      String.join("|", Locale.getISOCountries()).toLowerCase(Locale.ROOT) + "|uk|eu|su|ac";

  /** Leaves out abbreviations, such as {@code Jl.Melati}, {@code Co.KG} and {@code 2.og}. */
  private static final String END_OF_HOST =
      String.join(
          "|",
          "(?:\\p{L}|[\\p{L}\\d]\\d)\\.(?:" + COUNTRY + ")",
          "[\\p{L}\\d-]{4}\\.(?:[a-z]{3,24}|xn--[a-z\\d]{1,20})",
          "\\.(?iu:com|net|org|info|biz|app|dev|top|xyz|shop|site|link|page|click|online"
              + "|store|live|win|icu|vip|club|fun|space|website|tech|example|io|ly|me|cc|cn|de|ru|tk|uk|рф)",
          "\\d\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}");

  /** After a host's end: a number of a house, lot or flat, as in {@code H.no/12}. */
  private static final String NUMBER = "(?<=\\.(?i:no|nr|lt|top))/\\d";

  private static final String IN_HOST = "[\\p{IsLatin}\\p{IsCyrillic}\\w.-]";

  /**
   * A scheme, www, or a host with a path or a query; a host alone may be a company's name. A host
   * is read only from its first character, which keeps the time linear.
   */
  private static final Pattern LINK =
      Pattern.compile(
          "(?:(?i:https?:|(?:ftp)?://)|(?<![a-zA-Z])(?i:www)\\.[\\p{L}\\d]"
              + "|(?<!%1$s)%1$s++(?=[:/?])(?<=(?:%2$s)\\.?)(?!%3$s)(?::\\d{1,5})?(?:/|\\?\\w))"
                  .formatted(IN_HOST, END_OF_HOST, NUMBER)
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
