package id.kabar.faulttesting.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The requested emails of a run: their templates, and bodies that depend only on the key. */
final class EmailRequests {

  private static final String KIND = "chaos-notice";

  private EmailRequests() {}

  /** Writes the templates of the kind into this folder of templates. */
  static void writeTemplates(Path templates) {
    Path folder = templates.resolve("en").resolve(KIND);
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve("subject.txt"), "Notice\n");
      Files.writeString(folder.resolve("body.txt"), "{{data.text}}\n");
      Files.writeString(folder.resolve("body.html"), "<p>{{data.text}}</p>\n");
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(folder, e), e);
    }
  }

  /** An email with up to two files. Of an order's emails, half go to another recipient. */
  static Map<String, Object> body(String key, @Nullable String orderNumber) {
    int variant = Math.floorMod(key.hashCode(), 6);
    Map<String, Object> body =
        new HashMap<>(Map.of("kind", KIND, "key", key, "data", Map.of("text", key)));
    if (orderNumber != null) {
      body.put("orderNumber", orderNumber);
    }
    if (orderNumber == null || variant % 2 == 0) {
      body.put("to", "recipient-" + Integer.toHexString(key.hashCode()) + Customers.DOMAIN);
    }
    if (variant % 3 > 0) {
      body.put("attachments", files(key, variant % 3));
    }
    return body;
  }

  /** Small files that no other key has. */
  static List<Map<String, String>> files(String key, int count) {
    return IntStream.range(0, count).mapToObj(number -> file(key, number)).toList();
  }

  private static Map<String, String> file(String key, int number) {
    byte[] content = "File %s of %s\n".formatted(number, key).repeat(50).getBytes(UTF_8);
    return Map.of(
        "name",
        "file-" + number + ".bin",
        "contentType",
        "application/octet-stream",
        "content",
        Base64.getEncoder().encodeToString(content));
  }
}
