package id.kabar.notification.content.templates;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Mustache tag and its position. JMustache renders an unclosed tag as text and does not expose
 * positions, so validation and link escaping work on these.
 *
 * @param type the character after the opening delimiter, or {@link #VARIABLE}
 * @param open the opening delimiter in effect
 */
record Tag(char type, String name, int start, int end, String open, String close) {

  static final char VARIABLE = ' ';

  private static final String TYPES = "#^/><$!&={";
  private static final Pattern UNOPENED = Pattern.compile("\\{ *[#^/>]?[\\w.]+ *}}");
  private static final Pattern DELIMITERS = Pattern.compile("(\\S{1,2}) (\\S{1,2})=");

  /** Returns the tags of a file in order. */
  static List<Tag> scan(TemplateFile file) {
    String text = file.text();
    List<Tag> tags = new ArrayList<>();
    String open = "{{";
    String close = "}}";
    int position = 0;
    while (true) {
      int start = text.indexOf(open, position);
      Matcher unopened = UNOPENED.matcher(text).region(position, start < 0 ? text.length() : start);
      if (open.equals("{{") && text.indexOf('{', position) != start && unopened.find()) {
        throw file.invalidAt(text, unopened.start(), unopened.group() + " must start with {{");
      }
      if (start < 0) {
        return tags;
      }
      Tag tag = read(file, text, start, open, close);
      if (tag.type == '=') {
        Matcher delimiters = DELIMITERS.matcher(tag.name);
        if (!delimiters.matches()) {
          throw file.invalidAt(text, start, "invalid delimiters; use a form such as {{=<% %>=}}");
        }
        open = delimiters.group(1);
        close = delimiters.group(2);
      }
      tags.add(tag);
      position = tag.end;
    }
  }

  private static Tag read(TemplateFile file, String text, int start, String open, String close) {
    String closing = text.startsWith("{{{", start) ? "}}}" : close;
    int end = text.indexOf(closing, start + open.length());
    String content = text.substring(start + open.length(), end < 0 ? text.length() : end).trim();
    boolean typed = !content.isEmpty() && TYPES.indexOf(content.charAt(0)) >= 0;
    char type = typed ? content.charAt(0) : VARIABLE;
    String name = typed ? content.substring(1).trim() : content;
    boolean named = type != '!' && type != '=';
    if (end < 0 || (named && (name.contains(open) || name.contains("\n")))) {
      throw file.invalidAt(text, start, "unclosed tag; add " + closing);
    }
    if (named && name.isEmpty()) {
      throw file.invalidAt(text, start, "the tag has no name");
    }
    return new Tag(type == '{' ? '&' : type, name, start, end + closing.length(), open, close);
  }

  /** Returns this variable, unescaped, inside a section. */
  String wrappedIn(String section) {
    return open + "#" + section + close + open + "&" + name + close + open + "/" + section + close;
  }
}
