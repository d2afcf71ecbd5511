package id.kabar.support.values;

import java.util.regex.Pattern;

/**
 * Keeps links out of a name or an address. Anyone can order for a stranger's email address, and
 * could otherwise have the shop mail a link to that stranger.
 *
 * <p>The patterns read a word only from its first character, which keeps the time linear.
 */
public final class TypedLinks {

  private static final String SCHEME = "(?i:https?)|(?<!\\p{Alnum})\\p{Alnum}++(?<!(?i:https?))";
  private static final String WWW = "(?<![\\p{IsLatin}\\d@])(?i:www)\\.[\\p{L}\\d]";

  /** Only what is certainly a link: a host with a path also looks like {@code sok.no:5/2}. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?:(?:%s)?://|%s)".formatted(SCHEME, WWW)
              + "[^\\s\\p{Z}\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]*+");

  /** With a slash after it, the part before the {@code @} would be the user name in a URL. */
  private static final String EMAIL_ADDRESS =
      "(?<![%1$s._+'])[%1$s._+']++@[%1$s]++(?:\\.[%1$s]++)++(?<=\\p{L}{2})(?![.:\\d]*+/)"
          .formatted("\\p{IsLatin}\\p{IsCyrillic}\\d\\-");

  private static final String DOT = "[.。．｡]";

  /** A host can also end in an accent, an emoji or an invisible character. */
  private static final String DOT_IN_HOST =
      "[\\p{L}\\p{M}\\p{N}\\p{So}\\p{Cf}_]" + DOT + "(?=[a-zA-Z]{2}|(?iu:рф))";

  private static final String UP_TO_LAST_DOT_OF_IPV4 =
      "(?<!\\d%1$s?)(?:\\d{1,3}%1$s){3}(?=\\d{1,3}+(?!%1$s?\\d))".formatted(DOT);

  private static final Pattern POSSIBLE_HOST =
      Pattern.compile("(%s)|%s|%s".formatted(EMAIL_ADDRESS, DOT_IN_HOST, UP_TO_LAST_DOT_OF_IPV4));

  private static final String ZERO_WIDTH_NON_JOINER = "\u200c";

  private TypedLinks() {}

  public static boolean occurIn(String text) {
    return LINK.matcher(text).find();
  }

  /** Returns a line without its links, and without the spaces that they leave. */
  public static String removeFrom(String line) {
    return occurIn(line) ? LINK.matcher(line).replaceAll("").replaceAll(" +", " ").strip() : line;
  }

  /** Returns text that looks the same, but in which a mail client finds no host to link. */
  public static String breakHosts(String text) {
    return POSSIBLE_HOST
        .matcher(text)
        .replaceAll(found -> found.group(1) == null ? "$0" + ZERO_WIDTH_NON_JOINER : "$0");
  }
}
