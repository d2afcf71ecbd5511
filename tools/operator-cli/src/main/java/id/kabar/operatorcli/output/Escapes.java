package id.kabar.operatorcli.output;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the characters that control a terminal or reorder text with their escapes in JSON. */
public final class Escapes {

  private static final String DIRECTION = "\\u061C\\u200E\\u200F\\u2028-\\u202E\\u2066-\\u2069";
  private static final String NO_LAYOUT = "(?![\\t\\n]|\\r\\n)";

  private static final Pattern IN_LINE = Pattern.compile("[\\p{Cc}" + DIRECTION + "]");
  private static final Pattern IN_LINES = Pattern.compile(NO_LAYOUT + IN_LINE.pattern());
  private static final Pattern IN_EMAIL = Pattern.compile(NO_LAYOUT + "\\p{Cc}");

  private Escapes() {}

  /** For a value, which must not begin a line of its own. Escaping it again changes nothing. */
  public static String line(String text) {
    return escape(IN_LINE, text);
  }

  /** Keeps line breaks and tabs. JSON stays equivalent, and may be escaped in parts. */
  public static String lines(String text) {
    return escape(IN_LINES, text);
  }

  /** Also keeps the direction characters, which a right-to-left language needs. */
  static String email(String text) {
    return escape(IN_EMAIL, text);
  }

  private static String escape(Pattern unsafe, String text) {
    return unsafe
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(escape(found.group().charAt(0))));
  }

  private static String escape(char character) {
    return switch (character) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u" + HexFormat.of().withUpperCase().toHexDigits(character);
    };
  }
}
