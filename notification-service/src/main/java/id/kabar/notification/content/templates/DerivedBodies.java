package id.kabar.notification.content.templates;

import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/** The body that a message lacks. The same input always yields the same result. */
public final class DerivedBodies {

  /** Unclosed tags are repeated in every later paragraph, so the input's size is no bound. */
  private static final int MAX_ELEMENTS = 100_000;

  private DerivedBodies() {}

  public static String textOf(String html) {
    return textOf(html, false);
  }

  /**
   * The visible text and the links; empty if there are none. One document at a time, because its
   * tree takes many times its size.
   */
  public static synchronized String textOf(String html, boolean former) {
    try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
      if (parser.stream().limit(MAX_ELEMENTS).count() == MAX_ELEMENTS) {
        RenderWarnings.add("its derived text ends after " + MAX_ELEMENTS + " HTML elements");
      }
      return TextFromHtml.text(parser.document().body());
    }
  }

  public static String htmlOf(String text) {
    return htmlOf(text, false);
  }

  /** The text with its line breaks, and with its URLs as links. */
  public static String htmlOf(String text, boolean former) {
    return "<div dir=\"auto\">" + TextInLayout.html(text) + "</div>";
  }
}
