package id.kabar.notification.content;

import java.util.Map;
import java.util.regex.Pattern;

/** A kind of email that has no class, only templates. These may not exist yet. */
record FolderKind(String name) implements EmailKind {

  private static final Pattern NAME =
      Pattern.compile("(?!(partials|attachments)$)[a-z0-9][a-z0-9_-]{0,63}");

  /** Returns whether order-service accepts this name in a request. */
  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  @Override
  public String eventType() {
    return EmailKinds.requestedType(name);
  }

  @Override
  public Map<String, Object> variables(EventData event) {
    return Map.of();
  }

  @Override
  public String example() {
    return "{}";
  }
}
