package id.kabar.notification.content.templates;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * Escapes variables inside links, where HTML escaping is not enough. A variable that is a whole
 * link must be an HTTP URL; a variable that is part of a link is percent-encoded.
 */
public final class Links {

  private static final Pattern HTTP_URL =
      Pattern.compile("(?i)https?://[^\\s\\p{Cntrl}/][^\\p{Cntrl}]*");

  private static final Pattern IN_ATTRIBUTE =
      Pattern.compile(
          "(?i)\\s(?:href|src|action|background)\\s*=\\s*(\"[^\"]*|'[^']*|[^\\s\"'>]*)\\z");
  private static final Pattern IN_TEXT_URL =
      Pattern.compile("(?i)https?://[^\\s<>\"]*[/?#=&_-]\\z");

  /** A link keeps its equals signs, for programs that extract it without decoding the entity. */
  private static final Map<String, Mustache.Lambda> ESCAPERS =
      Map.of(
          "-url",
          escaper(value -> Escapers.HTML.escape(httpUrl(value)).replace("&#x3D;", "=")),
          "-urlPart",
          escaper(value -> UriUtils.encode(value, UTF_8)),
          "-mailbox",
          escaper(value -> UriUtils.encode(value, UTF_8).replace("%40", "@")),
          TextInLayout.LINK,
          escaper(TextInLayout::asLink),
          TextInLayout.NO_LINK,
          escaper(TextInLayout::withoutLinks));

  private Links() {}

  /** Returns the value if it is an HTTP or HTTPS URL, and otherwise an empty string. */
  public static String httpUrl(String value) {
    String url = value.strip();
    return HTTP_URL.matcher(url).matches() ? url.replace(" ", "%20") : "";
  }

  private static Mustache.Lambda escaper(UnaryOperator<String> escape) {
    return (fragment, out) -> out.write(escape.apply(fragment.execute()));
  }

  static Mustache.@Nullable Lambda escaperNamed(String name) {
    return ESCAPERS.get(name);
  }

  /** Returns the source of a valid template with each variable in a link wrapped in its escaper. */
  static String escapeIn(TemplateFile file, boolean html) {
    String text = file.text();
    var source = new StringBuilder();
    var output = new StringBuilder(); // what precedes a tag when rendered
    Deque<Integer> sectionStarts = new ArrayDeque<>();
    int position = 0;
    for (Tag tag : Tag.scan(file)) {
      source.append(text, position, tag.start());
      output.append(text, position, tag.start());
      String escaper = tag.type() == Tag.VARIABLE ? escaperAfter(output, html) : null;
      source.append(
          escaper == null ? text.substring(tag.start(), tag.end()) : tag.wrappedIn(escaper));
      switch (tag.type()) {
        case Tag.VARIABLE, '&' -> output.append('_');
        case '#', '^', '<', '$' -> sectionStarts.push(output.length());
        case '/' -> output.setLength(sectionStarts.pop()); // the section may not be rendered
        default -> {}
      }
      position = tag.end();
    }
    return source.append(text, position, text.length()).toString();
  }

  private static @Nullable String escaperAfter(CharSequence output, boolean html) {
    Matcher attribute = IN_ATTRIBUTE.matcher(output);
    if (!html || !attribute.find()) {
      return IN_TEXT_URL.matcher(output).find() ? "-urlPart" : null;
    }
    return switch (attribute.group(1).replaceFirst("^[\"']", "").strip()) {
      case "" -> "-url";
      case "mailto:" -> "-mailbox";
      default -> "-urlPart";
    };
  }
}
