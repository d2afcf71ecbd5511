package id.kabar.notification.content.templates;

import id.kabar.notification.provider.conversion.MimeConverter;
import java.util.Map;

/**
 * The body that an email lacks. The same input always yields the same result. With {@code former},
 * it is the result of version 0.5.0, mistakes included, so that a request of that version can be
 * repeated under its idempotency key.
 */
public final class DerivedBodies {

  /** The key of {@code former} in the context of a template. */
  public static final String FORMER = "-former";

  /** Converts a MIME message to fields, with the bodies of this class. */
  public static final MimeConverter CONVERTER =
      new MimeConverter(html -> textOf(html, false), text -> htmlOf(text, false));

  private DerivedBodies() {}

  /** The visible text and the links; empty if there are none. */
  public static String textOf(String html, boolean former) {
    var text = new PlainText(former);
    VisibleNodes.visit(html, text, /* whole= */ former);
    return text.result();
  }

  /** The text with its line breaks, and with its URLs as links. */
  public static String htmlOf(String text, boolean former) {
    return "<div dir=\"auto\">" + TextInLayout.html(text, former) + "</div>";
  }

  static boolean isFormer(Map<String, Object> context) {
    return Boolean.TRUE.equals(context.get(FORMER));
  }
}
