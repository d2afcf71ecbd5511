package id.kabar.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A request of {@code POST /emails} with random content.
 *
 * @param parts what the recipient must get
 */
record RandomEmail(String to, Map<String, Object> request, EmailParts parts) {

  /** They need dot-stuffing, escapes in JSON or quoted-printable, or several bytes. */
  private static final List<String> WORDS =
      List.of(
          "tea", "Order", "1042", " ", " ", "\t", ".", "\n.\n", "\n..", "\n", "=", "=41", "\"",
          "\\", "--", "é", "請", "🧾");

  /** A subject and bodies, with a file of exactly this size. */
  static RandomEmail withFile(String to, int size, Random random) {
    int textBytes = Math.min(size / 4, 500_000);
    String text = text(textBytes, random);
    String html = html(textBytes, random);
    byte[] file = file(size, random);
    return new RandomEmail(
        to,
        Map.of(
            "key",
            to,
            "to",
            to,
            "message",
            Map.of("subject", "Whole", "text", text, "html", html),
            "attachments",
            List.of(Map.of("name", "random.bin", "content", file))),
        EmailParts.of(text, html, file));
  }

  /** A MIME message of exactly this size, which its preamble fills up. */
  static RandomEmail inMime(String to, int size, Random random) {
    String text = text(size / 6, random);
    String html = html(size / 6, random);
    int room = size - mime(to, "", text, html, new byte[0]).length;
    byte[] file = file(room / 78 * 57, random); // the bytes of a line, after and before Base64
    String preamble = "x".repeat(size - mime(to, "", text, html, file).length);
    return new RandomEmail(
        to,
        Map.of(
            "key", to, "to", to, "message", Map.of("mime", mime(to, preamble, text, html, file))),
        EmailParts.of(text, html, file));
  }

  private static byte[] mime(String to, String preamble, String text, String html, byte[] file) {
    String encoded = Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(file);
    return """
      From: no-reply@toko.example
      To: %s
      Subject: Whole
      MIME-Version: 1.0
      Content-Type: multipart/mixed; boundary=outer

      %s
      --outer
      Content-Type: multipart/alternative; boundary=inner

      --inner
      Content-Type: text/plain; charset=utf-8
      Content-Transfer-Encoding: 8bit

      %s
      --inner
      Content-Type: text/html; charset=utf-8
      Content-Transfer-Encoding: 8bit

      %s
      --inner--
      --outer
      Content-Type: application/octet-stream
      Content-Disposition: attachment; filename=random.bin
      Content-Transfer-Encoding: base64

      %s
      --outer--
      """
        .formatted(to, preamble, text, html, encoded)
        .replace("\n", "\r\n")
        .getBytes(UTF_8);
  }

  private static String html(int bytes, Random random) {
    return "<p>" + text(bytes, random) + "</p>";
  }

  private static String text(int bytes, Random random) {
    var text = new StringBuilder("Begin ");
    for (int length = 0; length < bytes; ) {
      String word = WORDS.get(random.nextInt(WORDS.size()));
      text.append(word);
      length += word.getBytes(UTF_8).length;
    }
    return text.append(" end").toString();
  }

  private static byte[] file(int size, Random random) {
    byte[] file = new byte[size];
    random.nextBytes(file);
    return file;
  }
}
