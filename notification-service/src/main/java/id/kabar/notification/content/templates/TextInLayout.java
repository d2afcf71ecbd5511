package id.kabar.notification.content.templates;

import com.samskivert.mustache.Template;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/**
 * The HTML part of a kind without {@code body.html}: its text in the shared layout, under the
 * subject.
 *
 * @param text {@code body.txt} without the footer, which the layout has, prepared by {@link
 *     #markLinks} and escaped by {@link #withoutLinks}
 */
record TextInLayout(Template subject, Template text, Template layout) {

  static final String SUBJECT = "-subject";
  static final String TEXT = "-text";
  static final String LINK = "-link";
  static final String NO_LINK = "-noLink";

  private static final String BREAK = "\0";
  private static final Pattern URL = Pattern.compile("(?i)https?://[^\\s<>\"\0]*[\\w/=#&%-]");
  private static final Pattern LINK_NAME = Pattern.compile("(?i).*(url|link)");
  private static final Pattern SPACES = Pattern.compile("(?m)^ | (?= )");

  /** Returns the source of {@link #layout} for a layout with these blocks. */
  static String source(Set<String> blocks) {
    String body = blocks.contains("message") ? "message" : "content";
    return "{{<layout}}"
        + (blocks.contains("headline") ? "{{$headline}}{{" + SUBJECT + "}}{{/headline}}" : "")
        + "{{$"
        + body
        + "}}{{&"
        + TEXT
        + "}}{{/"
        + body
        + "}}{{/layout}}";
  }

  /** Keeps the URLs in a value as text, because a customer may have written them. */
  static String withoutLinks(String value) {
    return value.replace("://", ":" + BREAK + "//");
  }

  /** Lets a value become a link if all of it is a URL. */
  static String asLink(String value) {
    return URL.matcher(value).matches() ? value : withoutLinks(value);
  }

  /**
   * Returns the source with an escaper around each variable that is named as a link, and around
   * each that would otherwise not be escaped.
   */
  static String markLinks(TemplateFile file) {
    String text = file.text();
    var source = new StringBuilder();
    Deque<Tag> sections = new ArrayDeque<>();
    int position = 0;
    for (Tag tag : Tag.scan(file)) {
      String escaper = null;
      switch (tag.type()) {
        case '#', '^', '<', '$' -> sections.push(tag);
        case '/' -> sections.pop();
        case Tag.VARIABLE, '&' -> escaper = escaperOf(tag, sections);
        default -> {}
      }
      if (escaper != null) {
        source.append(text, position, tag.start()).append(tag.wrappedIn(escaper));
        position = tag.end();
      }
    }
    return source.append(text, position, text.length()).toString();
  }

  /** <code>{{.}}</code> has the name of its section. */
  private static @Nullable String escaperOf(Tag variable, Deque<Tag> sections) {
    if (!sections.isEmpty() && Links.escaperNamed(sections.element().name()) != null) {
      return null;
    }
    Stream<Tag> named =
        Set.of(".", "this").contains(variable.name())
            ? sections.stream().filter(it -> it.type() == '#' && !it.name().startsWith("-"))
            : Stream.of(variable);
    if (named.limit(1).anyMatch(it -> LINK_NAME.matcher(it.name()).matches())) {
      return LINK;
    }
    return variable.type() == '&' ? NO_LINK : null;
  }

  String execute(Map<String, Object> context) {
    Map<String, Object> around = new HashMap<>(context);
    around.put(SUBJECT, subject.execute(context).strip());
    around.put(TEXT, html(text.execute(context).strip()));
    around.put("customerName", ""); // the text has its own greeting, or none
    return layout.execute(around);
  }

  private static String html(String text) {
    var html = new StringBuilder();
    Matcher url = URL.matcher(text);
    int position = 0;
    while (url.find()) {
      String link = escape(url.group());
      html.append(escape(text.substring(position, url.start())))
          .append("<a href=\"" + link + "\" style=\"color:inherit\">" + link + "</a>");
      position = url.end();
    }
    html.append(escape(text.substring(position)));
    return SPACES.matcher(html).replaceAll("&nbsp;").replaceAll("\\R", "<br>\n");
  }

  private static String escape(String text) {
    return HtmlUtils.htmlEscape(text.replace(BREAK, ""), "UTF-8");
  }
}
