package id.kabar.notification.content.templates;

import id.kabar.notification.provider.RenderWarnings;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import org.jsoup.select.NodeFilter;
import org.jsoup.select.NodeVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Parses HTML and visits each visible node of its body once. A tree takes many times the size of
 * its source, so a long document is visited and discarded in portions while it is parsed. Unlike in
 * a browser, a misplaced tag therefore moves no content of an earlier portion.
 */
final class VisibleNodes implements NodeFilter {

  // Unclosed tags are repeated in every later paragraph, so the input's size bounds neither.
  private static final int MAX_ELEMENTS = 100_000;
  private static final int MAX_ATTRIBUTE_SIZE = 32 * 1024 * 1024;

  // Rough sizes in memory, in bytes.
  private static final int PORTION_SIZE = 256 * 1024;
  private static final int NODE_SIZE = 64;
  private static final int ATTRIBUTE_SIZE = 16;

  private static final Pattern HIDDEN = Pattern.compile("(?i)display\\s*:\\s*none");

  private final NodeVisitor visitor;

  /** The elements that remain from earlier portions. */
  private final Set<Node> kept = new HashSet<>();

  /** The nodes whose start was visited, but not their end. */
  private final Set<Node> started = new HashSet<>();

  /** The elements that may continue in the next portion. */
  private final Set<Node> open = new HashSet<>();

  /** Null while the parser fills its first buffer. */
  private @Nullable Document document;

  private long portionSize;

  private VisibleNodes(NodeVisitor visitor) {
    this.visitor = visitor;
  }

  /** Warns if it omits the end of the document. */
  static void visit(String html, NodeVisitor visitor) {
    try (var parser = new StreamParser(Parser.htmlParser())) {
      var nodes = new VisibleNodes(visitor);
      nodes.parse(html, parser);
      parser.document().body().filter(nodes);
    }
  }

  private void parse(String html, StreamParser parser) {
    Iterator<Element> elements = parser.parse(countingTags(html), "").iterator();
    document = parser.document();
    long attributeSize = 0;
    for (int count = 1; elements.hasNext(); count++) {
      long size = attributeSize(elements.next());
      attributeSize += size;
      if (count == MAX_ELEMENTS || attributeSize > MAX_ATTRIBUTE_SIZE) {
        RenderWarnings.add("its derived text ends after " + count + " HTML elements");
        return;
      }
      portionSize += NODE_SIZE + size;
      visitFullPortion();
    }
  }

  /** The parser reports only elements, but comments and stray end tags also add nodes. */
  private Reader countingTags(String html) {
    return new StringReader(html) {
      @Override
      public int read(char[] buffer, int offset, int length) throws IOException {
        visitFullPortion();
        int count = super.read(buffer, offset, length);
        for (int i = 0; i < count; i++) {
          portionSize += buffer[offset + i] == '<' ? NODE_SIZE : 0;
        }
        return count;
      }
    };
  }

  private static long attributeSize(Element element) {
    long size = 0;
    if (element.attributesSize() > 0) {
      for (Attribute attribute : element.attributes()) {
        size += ATTRIBUTE_SIZE + attribute.getValue().length();
      }
    }
    return size;
  }

  @SuppressWarnings("ThreadPriorityCheck")
  private void visitFullPortion() {
    if (document == null || portionSize < PORTION_SIZE) {
      return;
    }
    portionSize = 0;
    Element body = document.selectFirst("body"); // body() would add a missing one
    if (body != null) {
      for (Node last = body; last instanceof Element; last = last.lastChild()) {
        open.add(last);
      }
      body.filter(this);
      open.clear();
    }
    kept.clear();
    document.traverse((node, _) -> discardFinishedChildren(node));
    // A virtual thread keeps its core while it computes, and calls in flight would time out.
    Thread.yield();
  }

  /** The parser adds only to a last element, or to one that it has moved out of a last table. */
  private void discardFinishedChildren(Node node) {
    if (node instanceof Element element) {
      kept.add(element);
      // Not children(), whose cached list can be stale while the parser moves elements.
      Element last = element.lastElementChild();
      Element moved = last != null && last.nameIs("table") ? last.previousElementSibling() : null;
      element.empty();
      Stream.of(moved, last).filter(Objects::nonNull).forEach(element::appendChild);
    }
  }

  @Override
  public FilterResult head(Node node, int depth) {
    if (depth > 0 && node instanceof Element element && isHidden(element)) {
      return FilterResult.SKIP_ENTIRELY;
    }
    if (!kept.contains(node)) {
      started.add(node);
      visitor.head(node, depth);
    }
    return FilterResult.CONTINUE;
  }

  @Override
  public FilterResult tail(Node node, int depth) {
    if (!open.contains(node) && started.remove(node)) {
      visitor.tail(node, depth);
    }
    return FilterResult.CONTINUE;
  }

  private static boolean isHidden(Element element) {
    return element.hasAttr("hidden")
        || (element.hasAttr("style") && HIDDEN.matcher(element.attr("style")).find());
  }
}
