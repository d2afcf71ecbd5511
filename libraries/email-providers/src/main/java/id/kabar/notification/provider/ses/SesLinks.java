package id.kabar.notification.provider.ses;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.mime.TextParts;
import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.io.OutputStream;
import java.util.regex.Pattern;

/** Keeps SES from rewriting links where a request cannot switch tracking off, as over SMTP. */
public final class SesLinks {

  private static final Pattern ANCHOR = Pattern.compile("(?i)<a(?=\\s)");

  /** Only a tag that is long enough for a URL, so that marking cannot even double the size. */
  private static final Pattern LINK = Pattern.compile("(?i)<a(?=\\s[^<]{14})");

  /** RFC 5322. */
  private static final int MAX_LINE_LENGTH = 998;

  private SesLinks() {}

  /** Marks every link of the HTML. SES does not rewrite the text body. */
  public static Email untracked(Email email) {
    return email.withHtml(ANCHOR.matcher(email.html()).replaceAll("$0 ses:no-track"));
  }

  /** Changes only the HTML bodies, in their own encoding, and nothing in a signed message. */
  public static RawMessage untracked(RawMessage message) {
    return TextParts.rewrite(message, "ses:no-track", SesLinks::writeMarked);
  }

  private static boolean writeMarked(MimeTree part, byte[] headers, OutputStream result)
      throws MessagingException, IOException {
    String html = part.type().equals("text/html") && !part.isFile() ? part.contentAsLatin1() : "";
    if (!LINK.matcher(html).find()) {
      return false;
    }
    result.write(headers);
    String marked = marked(html, " ");
    try (OutputStream encoder = MimeUtility.encode(result, part.part().getEncoding())) {
      boolean tooLong =
          encoder.equals(result)
              && marked.lines().anyMatch(line -> line.length() > MAX_LINE_LENGTH);
      encoder.write((tooLong ? marked(html, "\r\n") : marked).getBytes(ISO_8859_1));
    }
    return true;
  }

  private static String marked(String html, String separator) {
    return LINK.matcher(html).replaceAll("$0" + separator + "ses:no-track");
  }
}
