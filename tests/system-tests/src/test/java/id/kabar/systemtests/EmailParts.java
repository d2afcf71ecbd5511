package id.kabar.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.DigestUtils;

/** The sizes and digests of an email's decoded parts, which are too long to print. */
record EmailParts(String text, String html, String file) {

  static EmailParts of(String text, String html, byte[] file) {
    return new EmailParts(summary(text), summary(html), summary(file));
  }

  /** Decodes a MIME message with Jakarta Mail. */
  static EmailParts of(byte[] mime) {
    try {
      List<Part> parts = leaves(new MimeMessage(null, new SharedByteArrayInputStream(mime)));
      assertThat(parts).hasSize(3);
      return of(
          (String) parts.get(0).getContent(),
          (String) parts.get(1).getContent(),
          parts.get(2).getInputStream().readAllBytes());
    } catch (IOException | MessagingException e) {
      throw new AssertionError("The email cannot be decoded", e);
    }
  }

  private static List<Part> leaves(Part part) throws IOException, MessagingException {
    if (!part.isMimeType("multipart/*")) {
      return List.of(part);
    }
    var children = (Multipart) part.getContent();
    List<Part> leaves = new ArrayList<>();
    for (int i = 0; i < children.getCount(); i++) {
      leaves.addAll(leaves(children.getBodyPart(i)));
    }
    return leaves;
  }

  /** Only the line ends of a text may change in transit. */
  private static String summary(String text) {
    return summary(text.replace("\r\n", "\n").getBytes(UTF_8));
  }

  private static String summary(byte[] bytes) {
    return bytes.length + " bytes, " + DigestUtils.md5DigestAsHex(bytes);
  }
}
