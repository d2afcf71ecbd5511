package id.kabar.orders.shopoutbox.table;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes text storable in any character set, with the escapes of JSON. */
public final class Ascii {

  private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

  private Ascii() {}

  /** Valid JSON keeps its meaning. */
  public static String escape(String text) {
    StringBuilder ascii = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == 0 || c > '~') {
        ascii.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        ascii.append(c);
      }
    }
    return ascii.toString();
  }

  public static @Nullable String escape(@Nullable String text, int maxLength) {
    if (text == null) {
      return null;
    }
    String ascii = escape(text);
    return ascii.substring(0, Math.min(ascii.length(), maxLength));
  }

  public static String unescape(String ascii) {
    return ESCAPE
        .matcher(ascii)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    Character.toString(HexFormat.fromHexDigits(found.group(1)))));
  }
}
