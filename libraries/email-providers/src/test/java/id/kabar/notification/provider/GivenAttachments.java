package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;

/** Attachments whose names or bytes are easily changed in transit. */
public final class GivenAttachments {

  public static final List<Attachment> DIFFICULT =
      List.of(
          random("invoice 1.pdf", "application/pdf", 1_000),
          text("Счёт № 7 請求書 فاتورة 🧾.txt", "text/plain", "bare\nLF\r\n.\r\nend \rno newline"),
          text("a \"b\"; c\\d%41*'e'.csv", "text/csv", "é;b\r\n.\r\n1;2\r\n"),
          text("🧾請".repeat(55) + ".txt", "text/plain", "long"),
          text("x".repeat(251) + ".txt", "text/plain", "long"),
          text("original.bin", "message/rfc822", "Subject: a\n\nFrom b"),
          text("parts.bin", "multipart/mixed; boundary=b", "--b\n\na\n--b--"),
          text("a\r\nBcc: eve@example.com\r\n\r\n.bin", "text/plain\r\nBcc: eve@example.com", "a"));

  private GivenAttachments() {}

  public static Attachment random(String name, String contentType, int size) {
    byte[] content = new byte[size];
    new Random(size).nextBytes(content);
    return new Attachment(name, contentType, content);
  }

  public static void assertSame(List<Attachment> received, List<Attachment> sent) {
    assertThat(received).hasSameSizeAs(sent);
    for (int i = 0; i < sent.size(); i++) {
      assertThat(received.get(i).name()).isEqualTo(sent.get(i).name());
      assertThat(received.get(i).contentType()).isEqualTo(sent.get(i).contentType());
      assertThat(received.get(i).content()).as(sent.get(i).name()).isEqualTo(sent.get(i).content());
    }
  }

  private static Attachment text(String name, String contentType, String content) {
    return new Attachment(name, contentType, content.getBytes(UTF_8));
  }
}
