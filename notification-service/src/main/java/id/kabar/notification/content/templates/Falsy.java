package id.kabar.notification.content.templates;

/** A value that sections treat as false, and that is shown as the shop wrote it. */
public record Falsy(String text) {

  /** A field that an object lacks. It hides an outer variable of the same name. */
  public static final Falsy ABSENT = new Falsy("");

  @Override
  public String toString() {
    return text;
  }
}
