package id.kabar.support.settings;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Removes what a shell would have removed, but env files and properties files keep. */
final class SettingText {

  private static final String BLANK = "[\\s\\p{Z}\\x{200B}\\x{FEFF}]";
  private static final Pattern PADDING = Pattern.compile("^" + BLANK + "+|" + BLANK + "+$");
  private static final Pattern QUOTED =
      Pattern.compile("(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*)'|“([^”]*)”|‘([^’]*)’)(?:\\s+#.*)?");

  /** One space is not enough: "Shop # 1" is a name. */
  private static final Pattern COMMENT = Pattern.compile("( {2}|\t)# .*");

  private SettingText() {}

  /** Removes padding, a trailing comment and one pair of quotes. Text in quotes is kept whole. */
  static String clean(String text) {
    Matcher quoted = QUOTED.matcher(trim(text));
    if (!quoted.matches()) {
      return trim(text.strip().contains("\n") ? text : COMMENT.matcher(text).replaceFirst(""));
    }
    if (quoted.group(1) != null) {
      return quoted.group(1).replace("\\\"", "\"");
    }
    return IntStream.rangeClosed(2, quoted.groupCount())
        .mapToObj(quoted::group)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  static String trim(String text) {
    return PADDING.matcher(text).replaceAll("");
  }
}
