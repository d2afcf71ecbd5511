package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.internet.MimeUtility;
import jakarta.mail.internet.ParseException;
import java.io.ByteArrayOutputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decodes RFC 2047 as mail clients do. Even with its lenient switch, Jakarta Mail decodes each word
 * alone, which destroys a letter whose bytes are split between two.
 */
final class EncodedWords {

  private static final Pattern WORD =
      Pattern.compile(
          "(?is)=\\?(?<charset>[\\w.:+-]+)(\\*[\\w-]*)?\\?(?<encoding>[bq])\\?(?<text>.*?)\\?=");

  private EncodedWords() {}

  /** A malformed word, or one in an unknown charset, stays as it was written. */
  static String decode(String header) {
    var result = new StringBuilder();
    var run = new ByteArrayOutputStream(); // words that share a letter
    Charset runCharset = UTF_8;
    int end = 0;
    // Without the region, each word that is never closed would be read to the end of the header.
    Matcher word =
        WORD.matcher(header).region(0, header.contains("?=") ? header.lastIndexOf("?=") + 2 : 0);
    while (word.find()) {
      Charset charset = Charsets.of(word.group("charset")).orElse(null);
      byte[] bytes = bytesOf(word.group("encoding"), word.group("text"));
      if (charset != null && bytes != null) {
        String between = header.substring(end, word.start());
        String text = run.toString(runCharset);
        if (!between.isBlank() || !charset.equals(runCharset) || !text.endsWith("\uFFFD")) {
          result.append(text).append(between.isBlank() ? "" : between);
          run.reset();
          runCharset = charset;
        }
        run.writeBytes(bytes);
        end = word.end();
      }
    }
    return result + run.toString(runCharset) + header.substring(end);
  }

  private static byte @Nullable [] bytesOf(String encoding, String text) {
    try {
      return encoding.equalsIgnoreCase("b")
          ? Base64.getMimeDecoder().decode(text.replace("=", "")) // the padding may be wrong
          : MimeUtility.decodeWord("=?ISO-8859-1?Q?" + text + "?=").getBytes(ISO_8859_1);
    } catch (IllegalArgumentException | ParseException | UnsupportedEncodingException malformed) {
      return null;
    }
  }
}
