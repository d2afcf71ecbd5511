package id.kabar.notification.content.templates;

/** A template cannot be used. The message names the file and, where there is one, the line. */
public sealed class InvalidTemplate extends RuntimeException {

  InvalidTemplate(String message) {
    super(message);
  }

  /** A file is in an encoding that Kabar does not read. No other language stands in for it. */
  static final class Undecodable extends InvalidTemplate {

    Undecodable(String location) {
      super(location + ": unknown character encoding; save the file as UTF-8");
    }
  }
}
