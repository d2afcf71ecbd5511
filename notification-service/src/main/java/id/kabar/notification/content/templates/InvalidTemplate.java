package id.kabar.notification.content.templates;

/** A template cannot be used. The message names the file and, where there is one, the line. */
public final class InvalidTemplate extends RuntimeException {

  InvalidTemplate(String message) {
    super(message);
  }
}
