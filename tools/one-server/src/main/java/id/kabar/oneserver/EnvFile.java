package id.kabar.oneserver;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of Docker Compose's env files, for values on one line and without references. */
final class EnvFile {

  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\s*(?:export\\s+)?([A-Za-z_][\\w.-]*)\\s*=\\s*(.*)");
  private static final Pattern DOUBLE_QUOTED = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");
  private static final Pattern SINGLE_QUOTED = Pattern.compile("'([^']*)'");

  private EnvFile() {}

  /** A line from which Compose reads exactly this value. */
  static String line(String name, String value) {
    return value.matches("[\\w@:/.,+=-]*")
        ? name + "=" + value
        : name + "=\"" + value.replaceAll("[\\\\\"$]", "\\\\$0") + "\"";
  }

  static Map<String, String> parse(String text) {
    Map<String, String> variables = new LinkedHashMap<>();
    text.lines()
        .map(ASSIGNMENT::matcher)
        .filter(Matcher::matches)
        .forEach(line -> variables.put(line.group(1), unquote(line.group(2))));
    return variables;
  }

  /** Replaces or appends the variable, and keeps all other lines. */
  static String with(String text, String name, String value) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    if (parse(text).containsKey(name)) {
      lines.replaceAll(each -> parse(each).containsKey(name) ? line(name, value) : each);
    } else {
      lines.add(line(name, value));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String unquote(String written) {
    Matcher doubleQuoted = DOUBLE_QUOTED.matcher(written);
    if (doubleQuoted.lookingAt()) {
      return doubleQuoted.group(1).replaceAll("\\\\([\\\\\"$])|\\$(\\$)", "$1$2");
    }
    Matcher singleQuoted = SINGLE_QUOTED.matcher(written);
    return singleQuoted.lookingAt()
        ? singleQuoted.group(1)
        : written.replaceFirst(" #.*", "").strip().replace("$$", "$");
  }
}
