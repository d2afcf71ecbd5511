package id.kabar.support.addresses;

import static java.util.stream.Collectors.toCollection;

import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides addresses in the names of JSON fields. It numbers the new names, because a reader rejects
 * two fields with the same name, or keeps only one of them.
 */
public final class JsonNames {

  /** A string, which is a name if a colon follows. It may break off. */
  private static final Pattern STRING =
      Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)(?:\"(\\s*+:)?)?");

  /** An at sign, also as in a URL, or an escape that may stand for one. */
  private static final Pattern AT_SIGN = Pattern.compile("@|%40|\\\\u");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");
  private static final Pattern NEEDS_ESCAPE = Pattern.compile("[\"\\\\\\p{Cntrl}\\p{Cs}]");

  private final Set<String> taken;
  private final Map<String, String> renamed = new HashMap<>();
  private int number;

  private JsonNames(String json) {
    taken = namesIn(json).collect(toCollection(HashSet::new));
  }

  /**
   * Changes only the names that the replacement changes, so the JSON may be malformed.
   *
   * @param replacement gets a name without its escapes
   */
  public static String replace(String json, UnaryOperator<String> replacement) {
    if (!changesAnyName(json, replacement)) {
      return json;
    }
    var names = new JsonNames(json);
    return STRING.matcher(json).replaceAll(it -> isName(it) ? names.rename(it, replacement) : "$0");
  }

  /** Allocates nothing for an ordinary name, because a payload can have a million of them. */
  private static boolean changesAnyName(String json, UnaryOperator<String> replacement) {
    Matcher string = STRING.matcher(json);
    Matcher atSign = AT_SIGN.matcher(json);
    while (string.find()) {
      if (isName(string) && atSign.region(string.start(), string.end()).find()) {
        String name = unescape(string);
        if (!replacement.apply(name).equals(name)) {
          return true;
        }
      }
    }
    return false;
  }

  private String rename(MatchResult string, UnaryOperator<String> replacement) {
    String name = unescape(string);
    String hidden = replacement.apply(name);
    if (hidden.equals(name)) {
      return "$0";
    }
    String distinct = renamed.computeIfAbsent(name, _ -> numbered(hidden));
    return "\"" + Matcher.quoteReplacement(escape(distinct)) + "\"$2";
  }

  /** The first name has no number. */
  private String numbered(String hidden) {
    String name;
    do {
      name = ++number == 1 ? hidden : hidden + " " + number;
    } while (!taken.add(name));
    return name;
  }

  private static Stream<String> namesIn(String json) {
    return STRING.matcher(json).results().filter(JsonNames::isName).map(JsonNames::unescape);
  }

  private static boolean isName(MatchResult string) {
    return string.start(2) >= 0;
  }

  private static String unescape(MatchResult string) {
    return ESCAPE.matcher(string.group(1)).replaceAll(it -> Matcher.quoteReplacement(meaning(it)));
  }

  private static String meaning(MatchResult escape) {
    if (escape.group(1) != null) {
      return Character.toString(HexFormat.fromHexDigits(escape.group(1)));
    }
    return "bfnrt".contains(escape.group(2)) ? escape.group().translateEscapes() : escape.group(2);
  }

  private static String escape(String name) {
    return NEEDS_ESCAPE
        .matcher(name)
        .replaceAll(it -> "\\\\u" + HexFormat.of().toHexDigits(it.group().charAt(0)));
  }
}
