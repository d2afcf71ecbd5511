package id.kabar.support.mime;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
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

  /** Words that share a letter. Only the bytes of an unfinished letter are read again. */
  private static final class Run {

    final CharsetDecoder decoder;
    ByteBuffer rest = ByteBuffer.allocate(0);

    Run(Charset charset) {
      decoder = charset.newDecoder().onMalformedInput(REPLACE).onUnmappableCharacter(REPLACE);
    }

    String read(byte[] bytes, boolean last) {
      rest = ByteBuffer.allocate(rest.remaining() + bytes.length).put(rest).put(bytes).flip();
      var text = CharBuffer.allocate((int) (rest.remaining() * decoder.maxCharsPerByte()) + 2);
      decoder.decode(rest, text, last);
      if (last) {
        decoder.flush(text);
      }
      return text.flip().toString();
    }

    String end() {
      return read(new byte[0], true);
    }
  }

  private EncodedWords() {}

  /** A malformed word, or one in an unknown charset, stays as it was written. */
  static String decode(String header) {
    var result = new StringBuilder();
    var run = new Run(UTF_8);
    int end = 0;
    // Without the region, each word that is never closed would be read to the end of the header.
    Matcher word =
        WORD.matcher(header).region(0, header.contains("?=") ? header.lastIndexOf("?=") + 2 : 0);
    while (word.find()) {
      Charset charset = Charsets.of(word.group("charset")).orElse(null);
      byte[] bytes = bytesOf(word.group("encoding"), word.group("text"));
      if (charset != null && bytes != null) {
        String between = header.substring(end, word.start());
        if (!between.isBlank()
            || !charset.equals(run.decoder.charset())
            || !run.rest.hasRemaining()) {
          result.append(run.end()).append(between.isBlank() ? "" : between);
          run = new Run(charset);
        }
        result.append(run.read(bytes, false));
        end = word.end();
      }
    }
    return result + run.end() + header.substring(end);
  }

  private static byte @Nullable [] bytesOf(String encoding, String text) {
    try {
      return encoding.equalsIgnoreCase("b")
          ? Base64.getMimeDecoder().decode(text.replace("=", "")) // the padding may be wrong
          : URLDecoder.decode(percentEncoded(text), ISO_8859_1).getBytes(ISO_8859_1);
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  /** Jakarta Mail's decoder for "Q" would search the class path for each word. */
  private static String percentEncoded(String text) {
    return text.replace("%", "%25").replace("+", "%2B").replace('_', ' ').replace('=', '%');
  }
}
