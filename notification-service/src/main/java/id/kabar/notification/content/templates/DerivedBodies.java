package id.kabar.notification.content.templates;

/** The body that a message lacks. The same input always yields the same result. */
public final class DerivedBodies {

  private DerivedBodies() {}

  /**
   * The visible text and the links; empty if there are none. One document at a time, because its
   * tree takes many times its size.
   */
  public static synchronized String textOf(String html) {
    return TextFromHtml.text(html);
  }

  /** The text with its line breaks, and with its URLs as links. */
  public static String htmlOf(String text) {
    return "<div dir=\"auto\">" + TextInLayout.html(text) + "</div>";
  }
}
