package id.kabar.notification.content.templates;

import java.text.Bidi;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Range;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;

/**
 * Keeps the groups of a number in their order. In right-to-left text, Unicode's bidirectional
 * algorithm (UAX #9) displays {@code 2026-67754} as {@code 67754-2026}.
 */
public final class NumberOrder {

  private static final String LEFT_TO_RIGHT_MARK = "\u200e";
  private static final String RIGHT_TO_LEFT_MARK = "\u200f";
  private static final String ARABIC_LETTER_MARK = "\u061c";

  /** Also the Persian ones. No mark outside a number affects the Arabic-Indic ones. */
  private static final String DIGIT = "[0-9۰-۹]";

  private static final String AREA_CODE = "\\(\\+?" + DIGIT + "+\\)(?=[ -]?" + DIGIT + ")";
  private static final String GROUP = "(?:" + AREA_CODE + "|[\\w۰-۹]++)";
  private static final String SEPARATOR =
      "(?:[-–/.:,]|\\h(?:-\\h)?(?=\\(?(?:[A-Z]+ ?)?" + DIGIT + "))?";

  /** As at the end of a tracking number. It never decides whether a number is marked. */
  private static final String COUNTRY = "(?=(?<country>(?: [A-Z]{2}(?![\\w$]))?))";

  private static final Pattern LINK_OR_NUMBER =
      Pattern.compile(
          String.format(
              Locale.ROOT,
              "(?<link>(?i:https?://|www\\.)\\S+)|(?:(?<!\\p{L})[+#])?(?=%s|%s)%s(?:%s%3$s){0,30}%5$s",
              AREA_CODE,
              DIGIT,
              GROUP,
              SEPARATOR,
              COUNTRY));

  /** The start of a number such as أ-2026-1. The word "and" and a tatweel are not part of one. */
  private static final Pattern PREFIX = Pattern.compile("(?<=[\\p{L}&&[^وـ]]|\\p{L}[-–/_])");

  private static final Pattern LINE = Pattern.compile(".+");
  private static final Pattern MARKUP = Pattern.compile("&#?\\w+;|<[^<>]*>|\\n");

  private NumberOrder() {}

  /** Marks a subject or a text part. A space keeps each mark out of a number that is copied. */
  public static String inText(String text, boolean rightToLeft) {
    Map<Integer, String> marks = new TreeMap<>();
    for (MatchResult line : LINE.matcher(text).results().toList()) {
      if (!rightToLeft && !hasRightToLeft(line.group())) {
        continue;
      }
      int direction =
          rightToLeft ? Bidi.DIRECTION_RIGHT_TO_LEFT : Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT;
      Matcher prefix = PREFIX.matcher(line.group()).useTransparentBounds(true);
      for (MatchResult number : reordered(line.group(), direction)) {
        if (prefix.region(number.start(), number.end()).lookingAt()) {
          continue;
        }
        // Mail clients take the direction of a line from its first letter or mark.
        boolean first = line.group().chars().limit(number.start()).noneMatch(Character::isLetter);
        marks.put(
            line.start() + number.start(),
            (first ? RIGHT_TO_LEFT_MARK : "") + LEFT_TO_RIGHT_MARK + " ");
      }
    }
    return insert(text, marks);
  }

  /** Marks an HTML part, without any invisible character. */
  public static String inHtml(String html, boolean rightToLeft) {
    if (!rightToLeft && !hasRightToLeft(html)) {
      return html;
    }
    Map<Integer, String> tags = new TreeMap<>();
    Element body = Jsoup.parse(html, Parser.htmlParser().setTrackPosition(true)).body();
    String previous = "";
    for (TextNode node : body.nodeStream(TextNode.class).toList()) {
      Range range = node.sourceRange();
      Element parent = node.parent();
      Element around = parent == null ? null : parent.closest("[dir]");
      String source = range.isTracked() ? html.substring(range.startPos(), range.endPos()) : "";
      String text = MARKUP.matcher(source).replaceAll(it -> "~".repeat(it.group().length()));
      boolean turned = around == null ? rightToLeft : !around.is("[dir=ltr]");
      // The mark stands for an Arabic word before the element.
      String before = turned ? ARABIC_LETTER_MARK : previous + " ~";
      int offset = range.startPos() - before.length();
      int direction = turned ? Bidi.DIRECTION_RIGHT_TO_LEFT : Bidi.DIRECTION_LEFT_TO_RIGHT;
      for (MatchResult number : reordered(before + text, direction)) {
        if (number.start() >= before.length()) {
          tags.merge(offset + number.start(), "<span dir=\"ltr\">", String::concat);
          tags.merge(offset + number.end("country"), "</span>", String::concat);
        }
      }
      previous = around == null ? text : "";
    }
    return insert(html, tags);
  }

  /** Returns the numbers of which any character would run from right to left. */
  private static List<MatchResult> reordered(String text, int direction) {
    var bidi = new Bidi(text, direction);
    return LINK_OR_NUMBER
        .matcher(text)
        .results()
        .filter(it -> it.group("link") == null)
        .filter(it -> IntStream.range(it.start(), it.end()).anyMatch(i -> bidi.getLevelAt(i) == 1))
        .toList();
  }

  private static boolean hasRightToLeft(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }

  private static String insert(String text, Map<Integer, String> byPosition) {
    var result = new StringBuilder(text);
    byPosition.forEach((at, added) -> result.insert(at + result.length() - text.length(), added));
    return result.toString();
  }
}
