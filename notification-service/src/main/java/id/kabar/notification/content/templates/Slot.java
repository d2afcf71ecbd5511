package id.kabar.notification.content.templates;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import id.kabar.notification.provider.RenderWarnings;
import java.io.IOException;
import java.io.Writer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes one variable as its place requires, which depends on the text rendered before it, and
 * warns if its value is missing or unusable.
 *
 * @param raw whether the template turns escaping off
 */
record Slot(Field field, boolean raw, Output output, Place place) implements Mustache.Lambda {

  /** Stands for another value in a {@link Place}. No template contains it. */
  static final String VALUE = "\0";

  private static final Pattern OPEN_HOST = Pattern.compile("(?i).*//([^/?#]*[.:@-])?");
  private static final Pattern IN_HOST = Pattern.compile("(?i).*//[^/?#]*");
  private static final Pattern REST_OF_HOST =
      Pattern.compile("(?i)[\\w-]*\\.(?!(html?|php|aspx?|pdf|png|jpe?g|gif|zip)\\b)[a-z]");
  private static final Pattern HOST_AND_PORT = Pattern.compile("[\\w.-]+:\\d+");
  private static final Pattern HOST_NAME = Pattern.compile("(?i).*(host|hostname|domain|tld)");

  /** After other characters, a value in running text may be the rest of the sentence. */
  private static final Pattern UNFINISHED = Pattern.compile(".*[/?#=&_-]|.*=.*[.,:;|+~]");

  /** What mail clients take for a part of the link before it. */
  private static final Pattern ADJOINING =
      Pattern.compile("[\\p{L}\\x{3001}-\\x{303F}\\x{FF01}-\\x{FF65}&&\\P{ASCII}]");

  private static final Pattern REST_OF_SENTENCE =
      Pattern.compile("(?!:\\d)[,;:!?.()\\[\\]\\d]*" + ADJOINING.pattern());

  private static final int CHARACTERS_PER_STEP = 128;

  enum Output {
    TEXT,
    HTML,
    /** Text whose links {@link TextInLayout} turns into HTML. */
    TEXT_IN_LAYOUT
  }

  record Field(String name, boolean ofData) {}

  /**
   * The template around a variable.
   *
   * @param attribute the beginning of the link attribute that contains it, with the quote
   * @param word the text before it, from the last space
   * @param next the text after it
   * @param joint the slash or question mark that starts {@code next}; the slot writes it
   */
  record Place(@Nullable String attribute, String word, String next, String joint) {

    boolean isAfterBase() {
      return (word.endsWith(VALUE) || word.endsWith(VALUE + "/")) && !word.contains("?");
    }

    /** Whether the template leaves a part of the host to this variable. */
    boolean isInHost() {
      return OPEN_HOST.matcher(word).matches()
          || (IN_HOST.matcher(word).matches() && REST_OF_HOST.matcher(next).lookingAt());
    }
  }

  static String lastWord(CharSequence text) {
    return after(" \t\r\n<>\"", text);
  }

  private static String after(String delimiters, CharSequence text) {
    int start = text.length();
    while (start > 0 && delimiters.indexOf(text.charAt(start - 1)) < 0) {
      start--;
    }
    return text.subSequence(start, text.length()).toString();
  }

  boolean isNeeded() {
    return field.ofData()
        || Links.isLinkName(field.name())
        || place.attribute() != null
        || place.word().contains(VALUE)
        || place.word().contains("://")
        || (raw && output == Output.TEXT_IN_LAYOUT);
  }

  @Override
  public void execute(Template.Fragment fragment, Writer out) throws IOException {
    String value = fragment.execute();
    CharSequence before = Rendering.writtenTo(out);
    if (value.isBlank() && field.ofData()) {
      RenderWarnings.add(field.name() + " is missing or empty");
    }
    String scheme = Links.scheme(value, place.next());
    if (!scheme.isEmpty() && !place.word().matches(".*[\\w" + VALUE + "]")) {
      out.write(scheme + place.joint());
      return;
    }
    String attribute = place.attribute();
    out.write(attribute == null ? inText(before, value) : inAttribute(attribute, before, value));
  }

  /** In output without spaces, each value reads all of the text before it again. */
  private static String counted(String word) {
    Rendering.count(word.length() / CHARACTERS_PER_STEP);
    return word;
  }

  private String inAttribute(String attribute, CharSequence before, String value) {
    if (raw) {
      return value + place.joint();
    }
    boolean quoted = attribute.startsWith("\"") || attribute.startsWith("'");
    String link =
        quoted
            ? counted(after(attribute.substring(0, 1), before)).strip()
            : counted(lastWord(before)).replaceFirst("^\\w*=", "");
    if (!link.isEmpty() || attribute.contains(VALUE)) {
      return linkInHtml(withJoint(link, continuation(link, value)));
    }
    String url = Links.httpUrl(value);
    if (url.isEmpty()) {
      RenderWarnings.add(
          field.name()
              + (value.isBlank() ? " is missing or empty" : " is not an HTTP or HTTPS URL"));
    }
    return linkInHtml(withJoint("", url));
  }

  private String inText(CharSequence before, String value) {
    String word = counted(lastWord(before));
    String link = word.contains("//") ? Links.atEndOf(TextInLayout.visible(word)) : "";
    if (link.isEmpty()) {
      return outsideLink(value);
    }
    if (raw) {
      return escaped(value) + place.joint() + separatorAfterLink();
    }
    if (continues(link, value)) {
      return escapedAsLink(withJoint(link, continuation(link, value))) + separatorAfterLink();
    }
    boolean apart =
        ADJOINING.matcher(value).lookingAt()
            || (Links.endsInHost(link) && value.matches("(?s)\\S.*"));
    return (apart ? separator() : "") + outsideLink(value);
  }

  /** Whether a value in running text belongs to the link before it, or else to the sentence. */
  private boolean continues(String link, String value) {
    if (UNFINISHED.matcher(link).matches() || Links.isPort(link, value)) {
      return true;
    }
    if (ADJOINING.matcher(value).lookingAt()) {
      return false;
    }
    boolean afterValueOrWord = place.word().endsWith(VALUE) || link.matches(".*[\\w\\p{L}]");
    boolean startsWithSpace = value.matches("(?s)\\s.*");
    return place.isInHost() || (afterValueOrWord && !startsWithSpace);
  }

  private String outsideLink(String value) {
    boolean named = Links.isLinkName(field.name());
    String url = named ? value.strip() : value;
    if (url.isEmpty() || !Links.httpUrl(url).equals(url)) {
      if (named && field.ofData() && !url.isEmpty() && !url.contains("://")) {
        RenderWarnings.add(field.name() + " is not an HTTP or HTTPS URL");
      }
      return escaped(value) + place.joint();
    }
    String joined = withJoint("", url);
    return (named && output == Output.TEXT_IN_LAYOUT ? escapedAsLink(joined) : escaped(joined))
        + separatorAfterLink();
  }

  private String continuation(String link, String value) {
    boolean namedAsHost =
        (link.endsWith("://") || IN_HOST.matcher(place.word()).matches())
            && HOST_NAME.matcher(field.name()).matches();
    if (!place.isInHost() && !namedAsHost) {
      return Links.continuation(
          link, field.name(), value, place.isAfterBase(), place.attribute() == null);
    }
    boolean withPort =
        HOST_AND_PORT.matcher(value).matches() && !place.next().matches("(?s)[\\w.-].*");
    return withPort ? value : Links.encode(value);
  }

  /** Adds the joint, without a second slash or question mark. */
  private String withJoint(String link, String part) {
    if (place.joint().equals("?") && (link + part).matches("[^#]*\\?[^#]*")) {
      return part + "&";
    }
    return place.joint().equals("/") && part.endsWith("/") ? part : part + place.joint();
  }

  private String escapedAsLink(String part) {
    return switch (output) {
      case TEXT -> part;
      case HTML -> linkInHtml(part);
      case TEXT_IN_LAYOUT -> TextInLayout.asLink(part);
    };
  }

  private String escaped(String value) {
    return switch (output) {
      case TEXT -> value;
      case HTML -> raw ? value : Escapers.HTML.escape(value);
      case TEXT_IN_LAYOUT -> TextInLayout.withoutLinks(value);
    };
  }

  /** A link keeps its equals signs, for programs that extract it without decoding the entity. */
  private static String linkInHtml(String part) {
    return Escapers.HTML.escape(part).replace("&#x3D;", "=");
  }

  private String separatorAfterLink() {
    return REST_OF_SENTENCE.matcher(place.next()).lookingAt() ? separator() : "";
  }

  private String separator() {
    return switch (output) {
      case TEXT -> " ";
      case HTML -> "";
      case TEXT_IN_LAYOUT -> TextInLayout.BREAK;
    };
  }
}
