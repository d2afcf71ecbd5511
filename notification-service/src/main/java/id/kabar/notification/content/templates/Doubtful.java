package id.kabar.notification.content.templates;

/** A condition that adds a warning to the email, but only if a template tests it. */
public record Doubtful(boolean value, String warning) {

  @Override
  public String toString() {
    return Boolean.toString(value);
  }
}
