package id.kabar.notification.content.templates;

import static java.util.stream.Collectors.joining;

import com.samskivert.mustache.Template;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.select.NodeVisitor;

/** The text part of a kind without {@code body.txt}: the visible text and the links of its HTML. */
record TextFromHtml(Template subject, Template html) implements EmailTemplate.Part {

  /** The parser repeats an unclosed link, and so its URL, in every later paragraph. */
  private static final int MAX_LINKED_LENGTH = 1024 * 1024;

  private static final Pattern NOT_A_TARGET = Pattern.compile("(?s)^(#.*|mailto:|tel:)");
  private static final String HIDDEN = "[hidden], [style~=(?i)display\\s*:\\s*none]";
  private static final Set<String> PARAGRAPHS =
      Set.of("p", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "hr", "blockquote");

  @Override
  public String execute(Map<String, Object> context) {
    String text = text(Jsoup.parse(html.execute(context)).body());
    return text.isEmpty() ? subject.execute(context) : text;
  }

  static String text(Element body) {
    body.select(HIDDEN).remove();
    var text = new Text();
    body.traverse(text);
    String lines = text.out.toString().lines().map(String::strip).collect(joining("\n")).strip();
    return lines.isEmpty() ? "" : lines.replaceAll("\n{3,}", "\n\n") + "\n";
  }

  private static final class Text implements NodeVisitor {

    private final StringBuilder out = new StringBuilder();
    private int openPreElements;

    @Override
    public void head(Node node, int depth) {
      if (node instanceof TextNode text) {
        add(openPreElements > 0 ? text.getWholeText() : text.text());
      } else if (node instanceof Element element) {
        separate(element);
        switch (element.normalName()) {
          case "br" -> out.append('\n');
          case "pre" -> openPreElements++;
          case "li" -> add("- ");
          case "img" -> add(element.attr("alt"));
          default -> {}
        }
      }
    }

    @Override
    public void tail(Node node, int depth) {
      if (node instanceof Element element) {
        openPreElements -= element.nameIs("pre") ? 1 : 0;
        String target = NOT_A_TARGET.matcher(element.attr("href").strip()).replaceFirst("");
        if (!target.isEmpty() && out.length() >= MAX_LINKED_LENGTH) {
          RenderWarnings.add("its derived text omits the links after the first 1 MiB");
        } else if (!target.isEmpty() && !element.text().equals(target)) {
          add(" <" + target + ">"); // RFC 3986, appendix C
        }
        separate(element);
      }
    }

    private void separate(Element element) {
      if (element.nameIs("td") || element.nameIs("th")) {
        add(" ");
      } else if (PARAGRAPHS.contains(element.normalName())) {
        out.append("\n\n");
      } else if (element.isBlock() && !element.nameIs("br") && last() != '\n') {
        out.append('\n');
      }
    }

    private void add(String text) {
      out.append(Character.isWhitespace(last()) ? text.stripLeading() : text);
    }

    private char last() {
      return out.isEmpty() ? '\n' : out.charAt(out.length() - 1);
    }
  }
}
