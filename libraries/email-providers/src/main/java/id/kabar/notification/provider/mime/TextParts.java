package id.kabar.notification.provider.mime;

import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rewrites the text parts of a message. All other bytes stay, as does all of a signed message. */
public final class TextParts {

  private static final Logger log = LoggerFactory.getLogger(TextParts.class);

  /** Quoted-printable can triple a text, so a larger message gets Base64. */
  private static final int MAX_QUOTED_BYTES = 1024 * 1024;

  /** Writes the replacement of a part, or returns false to keep it. */
  public interface Editor {
    boolean write(MimeTree part, byte[] headers, OutputStream out)
        throws MessagingException, IOException;
  }

  private TextParts() {}

  /** Encodes the texts that are not ASCII. */
  public static RawMessage inSevenBits(RawMessage message) {
    String encoding = message.size() > MAX_QUOTED_BYTES ? "base64" : "quoted-printable";
    return message.hasAsciiBody()
        ? message
        : rewrite(
            message,
            "encoding its 8-bit text",
            (part, headers, out) -> {
              if (part.encodedContent().isAscii()) {
                return false;
              }
              RawMessage edited =
                  RawMessage.parse(headers).with("Content-Transfer-Encoding", encoding);
              (part.start() == 0 ? edited.with("MIME-Version", "1.0") : edited).writeTo(out);
              try (OutputStream encoder = MimeUtility.encode(out, encoding)) {
                part.part().getInputStream().transferTo(encoder);
              }
              return true;
            });
  }

  /**
   * Returns the message unchanged if its parts cannot be read.
   *
   * @param purpose completes "Sending a message without" in the log
   */
  public static RawMessage rewrite(RawMessage message, String purpose, Editor editor) {
    if (message.hasDkimSignature()) {
      return message;
    }
    byte[] bytes = message.toBytes();
    var result = new ByteArrayOutputStream(bytes.length + 4096);
    int copied = 0;
    try {
      for (MimeTree part : MimeTree.parse(bytes).all().toList()) {
        if (part.type().equals("multipart/signed")) {
          return message;
        }
        if (part.type().startsWith("text/")) {
          MimeTree.Slice content = part.encodedContent();
          byte[] headers = Arrays.copyOfRange(bytes, part.start(), content.start());
          result.write(bytes, copied, part.start() - copied);
          copied = editor.write(part, headers, result) ? content.end() : part.start();
        }
      }
    } catch (MessagingException | IOException | IllegalArgumentException e) {
      log.warn(
          "Sending a message without {}: its parts cannot be read ({})",
          purpose,
          e.getClass().getSimpleName());
      return message;
    }
    result.write(bytes, copied, bytes.length - copied);
    return RawMessage.parse(result.toByteArray());
  }
}
