package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.event.EventTypes;
import java.util.Map;

/** A kind of email that has no class, only templates. These may not exist yet. */
public record FolderKind(String name) implements EmailKind {

  @Override
  public String eventType() {
    return EventTypes.requestedType(name);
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
