package id.kabar.notification.content.templates;

import id.kabar.notification.provider.RenderWarnings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeVisitor;
import org.jspecify.annotations.Nullable;

/** Writes HTML nodes as text, with the target after each link. It reads no node twice. */
final class PlainText implements NodeVisitor {

  /** The parser repeats an unclosed link, and so its URL, in every later paragraph. */
  private static final int MAX_LINKED_LENGTH = 1024 * 1024;

  private static final Pattern NOT_A_TARGET = Pattern.compile("(?s)^(#.*|mailto:|tel:)");
  private static final Set<String> PARAGRAPHS =
      Set.of("p", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "hr", "blockquote");

  private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+");
  private static final String DIGITS = "0123456789+-";
  private static final Map<String, String> SHIFTED_DIGITS =
      Map.of("sup", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻", "sub", "₀₁₂₃₄₅₆₇₈₉₊₋");

  private static final Set<String> STRUCK_OUT = Set.of("del", "s", "strike");
  private static final String STRIKE = "~~";

  /** Follows a preheader, to keep the body out of a mailbox's preview. A single joiner stays. */
  private static final Pattern PADDING =
      Pattern.compile("\\h?(?:[\\u00ad\\u034f\\u200b-\\u200d\\u2060\\u2800\\ufeff]++\\h*+){2,}+");

  private final StringBuilder out = new StringBuilder();

  /** The text inside links, without what this class adds to it. */
  private final StringBuilder labels = new StringBuilder();

  /** Where each open link begins in {@link #labels}. */
  private final Map<Element, Integer> openLinks = new HashMap<>();

  /** The latest number of each open ordered list. */
  private final Map<Element, Integer> openLists = new HashMap<>();

  /** A paragraph that begins here stays on the line of its number. */
  private int numberEnd = -1;

  /** The outermost open element that is struck out, and where its text begins. */
  private @Nullable Element struckOut;

  private int struckOutFrom;

  private int openPreElements;

  /** Set in a superscript or subscript after a digit, so that 19 and 99 do not become 1999. */
  private @Nullable String shiftedDigits;

  String result() {
    var stripped = new StringBuilder();
    out.toString().lines().forEach(line -> stripped.append(line.strip()).append('\n'));
    String lines = stripped.toString().strip();
    return lines.isEmpty() ? "" : lines.replaceAll("\n{3,}", "\n\n") + "\n";
  }

  @Override
  public void head(Node node, int depth) {
    if (node instanceof TextNode textNode) {
      String text = openPreElements > 0 ? textNode.getWholeText() : textNode.text();
      add(shifted(PADDING.matcher(text).replaceAll(" ")));
      addToLabels(text);
    } else if (node instanceof Element element) {
      if (out.length() != numberEnd || !element.nameIs("p")) {
        separate(element);
      }
      if (element.hasAttr("href")) {
        openLinks.put(element, labels.length());
      }
      if (struckOut == null
          && (STRUCK_OUT.contains(element.normalName())
              || element.attr("style").contains("line-through"))) {
        struckOut = element;
        struckOutFrom = out.length();
      }
      switch (element.normalName()) {
        case "br" -> out.append('\n');
        case "pre" -> openPreElements++;
        case "ol" -> openLists.put(element, number(element.attr("start"), 1) - 1);
        case "li" -> {
          add(bullet(element));
          numberEnd = openLists.containsKey(element.parent()) ? out.length() : -1;
        }
        case "img" -> add(element.attr("alt"));
        case "sup", "sub" ->
            shiftedDigits =
                Character.isDigit(last(out)) ? SHIFTED_DIGITS.get(element.normalName()) : null;
        default -> {}
      }
    }
  }

  @Override
  public void tail(Node node, int depth) {
    if (node instanceof Element element) {
      switch (element.normalName()) {
        case "pre" -> openPreElements--;
        case "ol" -> openLists.remove(element);
        case "sup", "sub" -> shiftedDigits = null;
        default -> {}
      }
      if (element.equals(struckOut)) {
        markStruckOut();
      }
      Integer labelStart = openLinks.remove(element);
      if (labelStart != null) {
        addTarget(NOT_A_TARGET.matcher(element.attr("href").strip()).replaceFirst(""), labelStart);
      }
      separate(element);
    }
  }

  private String bullet(Element item) {
    Integer number =
        openLists.computeIfPresent(
            item.parent(), (_, last) -> number(item.attr("value"), last + 1));
    return number == null ? "- " : number + ". ";
  }

  private static int number(String attribute, int otherwise) {
    return attribute.matches("-?\\d{1,9}") ? Integer.parseInt(attribute) : otherwise;
  }

  /** Keeps a former price apart from the current one. */
  private void markStruckOut() {
    String text = out.substring(struckOutFrom);
    struckOut = null;
    if (!text.isBlank()) {
      out.insert(struckOutFrom + text.stripTrailing().length(), STRIKE);
      out.insert(struckOutFrom + text.length() - text.stripLeading().length(), STRIKE);
      add(" ");
    }
  }

  private String shifted(String text) {
    String digits = shiftedDigits;
    if (digits == null) {
      return text;
    }
    var shifted = new StringBuilder(text);
    Matcher number = NUMBER.matcher(text);
    int end = number.lookingAt() ? number.end() : 0;
    for (int i = 0; i < end; i++) {
      shifted.setCharAt(i, digits.charAt(DIGITS.indexOf(text.charAt(i))));
    }
    if (end < text.length()) {
      shiftedDigits = null;
    }
    return shifted.toString();
  }

  private void addTarget(String target, int labelStart) {
    if (target.isEmpty()) {
      return;
    }
    if (out.length() >= MAX_LINKED_LENGTH) {
      RenderWarnings.add("its derived text omits the links after the first 1 MiB");
    } else if (labels.length() - labelStart > target.length() + 2 // with a space at each end
        || !labels.substring(labelStart).trim().equals(target)) {
      add(" <" + target + ">"); // RFC 3986, appendix C
    }
  }

  private void separate(Element element) {
    if (element.nameIs("td") || element.nameIs("th")) {
      add(" ");
    } else if (PARAGRAPHS.contains(element.normalName())) {
      out.append("\n\n");
    } else if (element.isBlock() && !element.nameIs("br") && last(out) != '\n') {
      out.append('\n');
    }
    if (element.isBlock()
        || element.nameIs("br")
        || element.tag().is(org.jsoup.parser.Tag.TextBoundary)) {
      addToLabels(" ");
    }
  }

  /** Collapses ASCII white space, also in preformatted text. */
  private void addToLabels(String text) {
    for (int i = 0; !openLinks.isEmpty() && i < text.length(); i++) {
      if (text.charAt(i) > ' ') {
        labels.append(text.charAt(i));
      } else if (last(labels) > ' ') {
        labels.append(' ');
      }
    }
  }

  private void add(String text) {
    out.append(Character.isWhitespace(last(out)) ? text.stripLeading() : text);
  }

  private static char last(StringBuilder text) {
    return text.isEmpty() ? '\n' : text.charAt(text.length() - 1);
  }
}
