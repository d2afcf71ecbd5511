package id.kabar.notification.content.templates;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a properties file.
 *
 * @param value without the quotes around it
 * @param place the file and line
 * @param mistake why its author probably meant something else
 */
public record Property(String key, String value, String place, @Nullable String mistake) {

  private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(\\\\\\\\)*+\\\\$");
  private static final Pattern COMMENT_LINE = Pattern.compile("\\s*[#!]");
  private static final Pattern ASSIGNMENT = Pattern.compile("\\s*[^\\s=:]+\\s*[=:]");
  private static final Pattern COMMENT = Pattern.compile("\\s# \\p{L}");

  /** Returns the entries of a file in order. */
  static List<Property> in(TemplateFile file) {
    List<Property> all = new ArrayList<>();
    String[] lines = file.text().split("\n", -1);
    int next = 0;
    while (next < lines.length) {
      String place = file.location() + ", line " + (next + 1);
      var entry = new StringBuilder(lines[next++]);
      if (!COMMENT_LINE.matcher(entry).lookingAt()) {
        while (next < lines.length && CONTINUED.matcher(lines[next - 1]).find()) {
          entry.append('\n').append(lines[next++]);
        }
        add(entry.toString(), place, all);
      }
    }
    return all;
  }

  private static void add(String entry, String place, List<Property> all) {
    var parsed = new Properties();
    try {
      parsed.load(new StringReader(entry));
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidTemplate(place + ": " + e.getMessage());
    }
    for (String key : parsed.stringPropertyNames()) {
      String value = parsed.getProperty(key, "").strip();
      String unquoted = value.replaceFirst("^\"([^\"]*)\"$", "$1");
      String mistake = null;
      if (!ASSIGNMENT.matcher(entry).lookingAt()) {
        mistake = "the line has no =; to continue a value, end the line before it with \\";
      } else if (all.stream().anyMatch(earlier -> earlier.key.equals(key))) {
        mistake = key + " is repeated, and only its last value counts";
      } else if (unquoted.equals(value) && COMMENT.matcher(value).find()) {
        mistake =
            "the comment is mailed with the value; give it its own line, or put the value in double quotes if it is no comment";
      }
      all.add(new Property(key, unquoted, place, mistake));
    }
  }

  /** Describes its mistake, else the given one, with the file and line. */
  public Optional<String> warning(@Nullable String otherwise) {
    return Optional.ofNullable(mistake == null ? otherwise : mistake).map(it -> place + ": " + it);
  }

  public InvalidTemplate invalid(String problem) {
    return new InvalidTemplate(place + ": " + problem);
  }
}
