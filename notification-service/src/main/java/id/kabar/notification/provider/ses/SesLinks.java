package id.kabar.notification.provider.ses;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps SES from rewriting links where a request cannot switch tracking off, as over SMTP. */
public final class SesLinks {

  private static final Pattern ANCHOR = Pattern.compile("(?i)<a(?=\\s)");

  /** Only a tag that is long enough for a URL, so that marking cannot even double the size. */
  private static final Pattern LINK = Pattern.compile("(?i)<a(?=\\s[^<]{14})");

  private static final Logger log = LoggerFactory.getLogger(SesLinks.class);

  /** RFC 5322. */
  private static final int MAX_LINE_LENGTH = 998;

  private SesLinks() {}

  /** Marks every link of the HTML. SES does not rewrite the text body. */
  public static Email untracked(Email email) {
    return email.withHtml(ANCHOR.matcher(email.html()).replaceAll("$0 ses:no-track"));
  }

  /** Changes only the HTML bodies, in their own encoding, and nothing in a signed message. */
  public static RawMessage untracked(RawMessage message) {
    if (message.value("DKIM-Signature") != null) {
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
        if (part.type().equals("text/html") && !part.isFile()) {
          MimeTree.Slice content = part.encodedContent();
          result.write(bytes, copied, content.start() - copied);
          writeMarked(part, result);
          copied = content.end();
        }
      }
    } catch (MessagingException | IOException e) {
      log.warn(
          "Sending a message without ses:no-track: its parts cannot be read ({})",
          e.getClass().getSimpleName());
      return message;
    }
    result.write(bytes, copied, bytes.length - copied);
    return RawMessage.parse(result.toByteArray());
  }

  /** Reads a character per byte, so that the charset does not matter. */
  private static void writeMarked(MimeTree part, ByteArrayOutputStream result)
      throws MessagingException, IOException {
    String html = new String(part.part().getInputStream().readAllBytes(), ISO_8859_1);
    if (!LINK.matcher(html).find()) {
      part.encodedContent().transferTo(result);
      return;
    }
    String marked = marked(html, " ");
    try (OutputStream encoder = MimeUtility.encode(result, part.part().getEncoding())) {
      boolean tooLong =
          encoder.equals(result)
              && marked.lines().anyMatch(line -> line.length() > MAX_LINE_LENGTH);
      encoder.write((tooLong ? marked(html, "\r\n") : marked).getBytes(ISO_8859_1));
    }
  }

  private static String marked(String html, String separator) {
    return LINK.matcher(html).replaceAll("$0" + separator + "ses:no-track");
  }
}
