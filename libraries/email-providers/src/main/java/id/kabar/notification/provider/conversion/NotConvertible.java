package id.kabar.notification.provider.conversion;

/** A MIME message that cannot be expressed as bodies and files. The text never quotes it. */
public final class NotConvertible extends RuntimeException {

  NotConvertible(String cause) {
    super(cause);
  }
}
