package id.kabar.orders.api;

import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes text storable and printable. Each change is reported without quoting the text. */
public final class TextRepair {

  private static final Pattern NOT_IN_A_LINE = Pattern.compile(TypedText.NOT_IN_A_LINE);
  private static final Pattern NOT_IN_LINES =
      Pattern.compile("[[" + TypedText.UNPRINTABLE + "]&&[^\\t\\r\\n]]+");

  private static final Pattern URL = Pattern.compile("(?i)https?://[^\\s/?#\"<>]+([/?#].*)?");
  private static final Pattern NOT_IN_A_URL = Pattern.compile("[ \"<>]");

  private TextRepair() {}

  /**
   * Returns the repaired text, or null if nothing visible remains.
   *
   * @throws InvalidValue if it cannot be repaired
   */
  static @Nullable String of(String given, Cosmetic rules, Consumer<String> warn) {
    Pattern forbidden = rules.form() == Cosmetic.Form.LINES ? NOT_IN_LINES : NOT_IN_A_LINE;
    String text = TypedText.trimmed(given);
    if (forbidden.matcher(text).find()) {
      warn.accept("had line breaks or control characters, which were replaced with spaces");
      text = TypedText.trimmed(forbidden.matcher(text).replaceAll(" "));
    }
    if (text.isEmpty()) {
      return null;
    }
    return rules.form() == Cosmetic.Form.URL
        ? url(text, rules.max(), warn)
        : shortened(text, rules.max(), warn);
  }

  public static String shortened(String text, int max, Consumer<String> warn) {
    if (text.codePointCount(0, text.length()) <= max) {
      return text;
    }
    warn.accept("was shortened to " + max + " characters");
    return text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
  }

  /** A shortened URL would lead nowhere, so a long one is dropped. */
  private static String url(String text, int max, Consumer<String> warn) {
    String url =
        NOT_IN_A_URL
            .matcher(text)
            .replaceAll(
                found ->
                    "%"
                        + HexFormat.of()
                            .withUpperCase()
                            .toHexDigits((byte) found.group().charAt(0)));
    if (!URL.matcher(text).matches() || url.codePointCount(0, url.length()) > max) {
      throw new InvalidValue("must be an http or https URL of at most " + max + " characters");
    }
    if (!url.equals(text)) {
      warn.accept("had spaces, quotes or angle brackets, which were percent-encoded");
    }
    return url;
  }
}
