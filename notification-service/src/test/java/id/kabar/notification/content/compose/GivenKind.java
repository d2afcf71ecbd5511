package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RenderWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;

/** A folder kind named note, and the warnings of its latest email. */
public final class GivenKind {

  public final GivenContent content;
  public List<String> warnings = List.of();

  /** Takes names of files and their contents in turn. */
  public GivenKind(Path folder, String... files) throws IOException {
    Path kind = Files.createDirectories(folder.resolve("en/note"));
    Files.writeString(kind.resolve("subject.txt"), "Note");
    for (int i = 0; i < files.length; i += 2) {
      Path file = kind.resolve(files[i]).normalize();
      Files.createDirectories(file.getParent());
      Files.writeString(file, files[i + 1]);
    }
    content = GivenContent.withReceiptIn(folder);
  }

  public Email email(Map<String, ?> data) {
    return email(JsonMapper.shared().writeValueAsString(data));
  }

  public Email email(String data) {
    var found = new RenderWarnings();
    Email email = found.during(() -> content.email(event(data)));
    warnings = found.list();
    return email;
  }

  /** Has the JSON data, and an order of €24.00. */
  Envelope event(String data) {
    String event =
        """
        {"eventId": "%1$s", "emailId": "%1$s", "orderId": "%1$s", "kind": "note", "key": "k", "totalAmount": 2400,
         "currency": "EUR", "customerEmail": "to@example.com", "details": {"data": %2$s}}
        """
            .formatted(UUID.randomUUID(), data);
    return content.kinds.read(EventTypes.REQUESTED, event.getBytes(UTF_8));
  }
}
