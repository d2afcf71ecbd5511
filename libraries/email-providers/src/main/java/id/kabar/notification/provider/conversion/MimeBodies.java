package id.kabar.notification.provider.conversion;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.support.mime.Charsets;
import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sorts the parts of a MIME message into a text, an HTML body and files. */
final class MimeBodies {

  private static final Map<String, String> DEFAULT_NAMES =
      Map.of(
          "text/calendar", "invite.ics", "message/rfc822", "message.eml", "text/plain", "part.txt");

  /** Empty if the message has none. */
  String text = "";

  String html = "";
  final List<Attachment> files = new ArrayList<>();

  private final List<String> invalidIds = new ArrayList<>();

  MimeBodies(RawMessage message) {
    try {
      add(MimeTree.parse(message.toBytes()), true);
      html = ContentIds.withSubstitutes(html, invalidIds);
    } catch (MimeTree.TooComplex e) {
      throw new NotConvertible(String.valueOf(e.getMessage()));
    } catch (MessagingException | IOException e) {
      throw new NotConvertible("a part has a malformed boundary or encoding");
    }
  }

  private void add(MimeTree part, boolean mayBeBody) throws MessagingException, IOException {
    String type = part.type();
    if (mayBeBody && type.matches("multipart/encrypted|application/(x-)?pkcs7-mime")) {
      throw new NotConvertible("it is encrypted, or enclosed in its signature");
    }
    if (part.children().isEmpty()) {
      addLeaf(part, mayBeBody && !part.isFile());
    } else if (type.equals("multipart/signed")) {
      RenderWarnings.add("its signature was dropped; only SMTP and SES can carry it");
      add(part.children().getFirst(), mayBeBody);
    } else {
      int before = bodies();
      for (MimeTree child : part.children()) {
        // A text that follows the body is no alternative of it, and must not be hidden as one.
        add(
            child,
            mayBeBody && (type.matches("multipart/(alternative|related)") || bodies() == before));
      }
    }
  }

  private int bodies() {
    return (text.isBlank() ? 0 : 1) + (html.isBlank() ? 0 : 1);
  }

  private void addLeaf(MimeTree part, boolean mayBeBody) throws MessagingException, IOException {
    String type = part.type();
    byte[] content = part.part().getInputStream().readAllBytes();
    if (mayBeBody && (type.equals("text/plain") || !type.contains("/")) && text.isBlank()) {
      text = new String(content, charsetOf(part));
    } else if (mayBeBody && type.equals("text/html") && html.isBlank()) {
      html = new String(content, charsetOf(part));
    } else if (content.length == 0 || (mayBeBody && type.matches("text/(x-amp|watch)-html"))) {
      RenderWarnings.add("an empty part, or a body for AMP or a watch, was dropped");
    } else {
      if (type.startsWith("text/") && !part.isFile()) {
        RenderWarnings.add(
            "an invitation or a further text became an attachment; only SMTP and SES can carry it as written");
      }
      files.add(
          new Attachment(
              nameOf(part),
              type + parameter(part, "method") + parameter(part, "charset"),
              content,
              contentIdOf(part)));
    }
  }

  /** A body that is labeled as ASCII, or not at all, is usually UTF-8. */
  private static Charset charsetOf(MimeTree part) throws MessagingException {
    String name = part.parameter("charset");
    var charset = Charsets.of(name == null || name.equalsIgnoreCase("us-ascii") ? "UTF-8" : name);
    if (charset.isEmpty()) {
      RenderWarnings.add("a body has an unknown charset, and was read as UTF-8");
    }
    return charset.orElse(UTF_8);
  }

  private static String nameOf(MimeTree part) throws MessagingException {
    return part.fileName().isEmpty()
        ? DEFAULT_NAMES.getOrDefault(
            part.type(), "part." + part.type().substring(part.type().indexOf('/') + 1))
        : part.fileName();
  }

  private static String parameter(MimeTree part, String name) throws MessagingException {
    String value = part.parameter(name);
    return value == null ? "" : "; " + name + "=" + value;
  }

  private @Nullable String contentIdOf(MimeTree part) throws MessagingException {
    String id = part.contentId();
    if (id.length() > 253) {
      return null;
    }
    if (ContentIds.isValid(id)) {
      return id;
    }
    invalidIds.add(id);
    return ContentIds.substitute(id);
  }
}
