package id.kabar.orders.privacy.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.mime.Charsets;
import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The subject and bodies of a stored message. Its other headers may name other people. */
final class ExportedMessage {

  private static final Map<String, String> BODIES =
      Map.of("text/plain", "text", "text/html", "html");

  private ExportedMessage() {}

  static ObjectNode ofFields(byte[] json) {
    return ((ObjectNode) JsonMapper.shared().readTree(json)).retain("subject", "text", "html");
  }

  /** Also has the names of the files, which are parts of the message. */
  static ObjectNode ofMime(byte[] mime) {
    ObjectNode message = JsonMapper.shared().createObjectNode();
    message.put("subject", RawMessage.parse(mime).text("Subject"));
    ArrayNode files = message.putArray("files");
    try {
      for (MimeTree part : MimeTree.parse(mime).all().toList()) {
        String body = BODIES.get(part.type());
        if (part.isFile()) {
          files.add(part.fileName());
        } else if (body != null) {
          message.put(body, message.path(body).asString("") + textOf(part));
        }
      }
      return message;
    } catch (MessagingException | IOException malformed) {
      return omitted("not readable").setAll(message);
    }
  }

  static ObjectNode omitted(String reason) {
    return JsonMapper.shared().createObjectNode().put("contentOmitted", reason);
  }

  /** A body that is labeled as ASCII, or not at all, is usually UTF-8. */
  private static String textOf(MimeTree part) throws MessagingException, IOException {
    Charset charset =
        Optional.ofNullable(part.parameter("charset"))
            .filter(label -> !label.equalsIgnoreCase("us-ascii"))
            .flatMap(Charsets::of)
            .orElse(UTF_8);
    return new String(part.part().getInputStream().readAllBytes(), charset);
  }
}
