package id.kabar.operatorcli.output;

import java.util.HexFormat;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** Writes JSON that cannot control a terminal or reorder the text around it. */
public final class JsonText {

  /** The control and direction characters that JSON permits in a string. */
  private static final Pattern UNSAFE =
      Pattern.compile("[\\x7F-\\x9F\\u061C\\u200E\\u200F\\u2028-\\u202E\\u2066-\\u2069]");

  private JsonText() {}

  public static String of(Object value) {
    return escaped(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value));
  }

  /** Returns equivalent JSON. Any part of a document can be escaped on its own. */
  public static String escaped(String json) {
    return UNSAFE
        .matcher(json)
        .replaceAll(
            found -> "\\\\u" + HexFormat.of().withUpperCase().toHexDigits(found.group().charAt(0)));
  }
}
