package id.kabar.notification.content.templates;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.web.util.HtmlUtils;

/**
 * The HTML part of a kind without {@code body.html}: its text in the shared layout, under the
 * subject.
 *
 * @param text {@code body.txt} without the footer, which the layout has, escaped by {@link
 *     #withoutLinks}
 */
record TextInLayout(
    EmailTemplate.Part subject, EmailTemplate.Part text, EmailTemplate.Part layout) {

  static final String SUBJECT = "-subject";
  static final String TEXT = "-text";

  /** Ends a link, and is not shown. */
  static final String BREAK = "\0";

  /** Keeps a URL from becoming a link, and is not shown. */
  private static final String NO_LINK = ":" + BREAK + "//";

  /** Follows a value, so that a final period or bracket of it stays in the link. Not shown. */
  static final String KEEP = "\1";

  private static final Pattern MAY_END_LINK = Pattern.compile("[\\P{ASCII}<>\"]+");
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
    return value.replace("://", NO_LINK);
  }

  /** Makes all of a value part of a link. */
  static String asLink(String value) {
    String unbroken = Links.END.matcher(value).find() ? Links.encode(MAY_END_LINK, value) : value;
    return value.isEmpty() ? "" : unbroken + KEEP;
  }

  /** Returns marked text as the text part has it. */
  static String visible(String text) {
    return text.replace(NO_LINK, "://").replace(KEEP, "").replace(BREAK, " ");
  }

  String execute(Map<String, Object> context) {
    Map<String, Object> around = new HashMap<>(context);
    around.put(SUBJECT, subject.execute(context).strip());
    around.put(TEXT, html(text.execute(context).strip()));
    around.put("customerName", ""); // the text has its own greeting, or none
    return layout.execute(around);
  }

  static String html(String text) {
    var html = new StringBuilder();
    var url = new LinkFinder(text);
    int position = 0;
    while (url.find()) {
      String link = escape(text.substring(url.start(), url.end()));
      html.append(escape(text.substring(position, url.start())))
          .append("<a href=\"" + link + "\" style=\"color:inherit\">" + link + "</a>");
      position = url.end();
    }
    html.append(escape(text.substring(position)));
    return SPACES.matcher(html).replaceAll("&nbsp;").replaceAll("\\R", "<br>\n");
  }

  private static String escape(String text) {
    return HtmlUtils.htmlEscape(text.replace(BREAK, "").replace(KEEP, ""), "UTF-8");
  }
}
