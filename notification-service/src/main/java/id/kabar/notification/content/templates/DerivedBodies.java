package id.kabar.notification.content.templates;

import id.kabar.notification.provider.conversion.MimeConverter;

/** The body that an email lacks. The same input always yields the same result. */
public final class DerivedBodies {

  /** Converts a MIME message to fields, with the bodies of this class. */
  public static final MimeConverter CONVERTER =
      new MimeConverter(DerivedBodies::textOf, DerivedBodies::htmlOf);

  private DerivedBodies() {}

  /** The visible text and the links; empty if there are none. */
  public static String textOf(String html) {
    var text = new PlainText();
    VisibleNodes.visit(html, text);
    return text.result();
  }

  /** The text with its line breaks, and with its URLs as links. */
  public static String htmlOf(String text) {
    return "<div dir=\"auto\">" + TextInLayout.html(text) + "</div>";
  }
}
