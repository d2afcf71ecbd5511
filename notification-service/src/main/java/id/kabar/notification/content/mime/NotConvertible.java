package id.kabar.notification.content.mime;

/** A MIME message that cannot be expressed as bodies and files. The text never quotes it. */
public final class NotConvertible extends RuntimeException {

  NotConvertible(String cause) {
    super(cause);
  }
}
