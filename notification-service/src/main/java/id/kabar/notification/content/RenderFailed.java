package id.kabar.notification.content;

/** An email could not be rendered, so nothing was sent. The message has no personal data. */
public final class RenderFailed extends RuntimeException {

  public RenderFailed(String message) {
    super(message);
  }
}
