package id.kabar.notification.content.templates;

import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The body that an email lacks. The same input always yields the same result. With {@code former},
 * it is the result of version 0.5.0, mistakes included, so that a request of that version can be
 * repeated under its idempotency key.
 */
public final class DerivedBodies {

  /** The key of {@code former} in the context of a template. */
  public static final String FORMER = "-former";

  /** A shorter document takes a few milliseconds, and never waits. */
  private static final int LONG_DOCUMENT = 32 * 1024;

  /** A virtual thread keeps its core while it computes, so calls in flight need one left free. */
  private static final Semaphore CORES =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), true);

  private DerivedBodies() {}

  /** The visible text and the links; empty if there are none. */
  public static String textOf(String html, boolean former) {
    if (html.length() < LONG_DOCUMENT) {
      return visibleText(html, former);
    }
    CORES.acquireUninterruptibly();
    try {
      return visibleText(html, former);
    } finally {
      CORES.release();
    }
  }

  private static String visibleText(String html, boolean former) {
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
