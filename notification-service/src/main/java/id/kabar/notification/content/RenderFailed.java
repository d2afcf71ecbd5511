package id.kabar.notification.content;

import id.kabar.notification.content.templates.RenderLimitExceeded;
import id.kabar.notification.store.FailureReason;

/** An email could not be rendered, so nothing was sent. The message has no personal data. */
public final class RenderFailed extends RuntimeException {

  private final FailureReason reason;
  private final boolean permanent;

  public RenderFailed(String message) {
    this(FailureReason.TEMPLATE_FAILED, message, false);
  }

  private RenderFailed(FailureReason reason, String message, boolean permanent) {
    super(message);
    this.reason = reason;
    this.permanent = permanent;
  }

  public static RenderFailed permanently(FailureReason reason, String message) {
    return new RenderFailed(reason, message, true);
  }

  public FailureReason reason() {
    return reason;
  }

  /** Whether a template has written or repeated too much. */
  public boolean exceedsLimit() {
    return getCause() instanceof RenderLimitExceeded;
  }

  /** Whether another attempt would fail in the same way until an operator changes the templates. */
  public boolean isPermanent() {
    return permanent;
  }
}
