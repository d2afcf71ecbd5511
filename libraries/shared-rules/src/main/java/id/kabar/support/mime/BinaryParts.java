package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import jakarta.mail.MessagingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds a file in the transfer encoding {@code binary} that CRLF line ends would damage. */
public final class BinaryParts {

  private static final String HEADER = "-Transfer-Encoding";

  /** Only a parser can tell what follows a comment. */
  private static final Pattern MAYBE_BINARY = Pattern.compile("(?i)\\s*+:\\s*+(\\(|\"?binary)");

  private static final Pattern BINARY = Pattern.compile("(?i)\"?binary\"?");
  private static final Pattern HAS_LINES = Pattern.compile("(text|message|multipart)/.*");
  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]{1,20}/[\\w.+-]{1,100}");

  private BinaryParts() {}

  /**
   * Describes the first damaged part, without quoting its name or content; null if there is none.
   * The parts are parsed only if a line end was converted and a header may declare that encoding.
   *
   * @param converted what {@link RawMessage#parse} has returned for the written bytes
   */
  public static @Nullable String damage(byte[] written, RawMessage converted) {
    if (converted.keepsLineEndsOf(written) || !mayDeclareBinary(written)) {
      return null;
    }
    try {
      return damage(MimeTree.parseWithAttachedEmails(written), "", written);
    } catch (MessagingException unreadable) {
      return "a part may have the transfer encoding binary, and cannot be checked, because "
          + (unreadable instanceof MimeTree.TooComplex
              ? unreadable.getMessage()
              : "a multipart is malformed");
    }
  }

  /** Searches for hyphens, which Base64 lacks; a pattern alone would be many times slower. */
  private static boolean mayDeclareBinary(byte[] email) {
    String text = new String(email, ISO_8859_1);
    Matcher value = MAYBE_BINARY.matcher(text);
    for (int i = text.indexOf('-'); i >= 0; i = text.indexOf('-', i + 1)) {
      if (text.regionMatches(true, i, HEADER, 0, HEADER.length())
          && value.region(i + HEADER.length(), text.length()).lookingAt()) {
        return true;
      }
    }
    return false;
  }

  /** The number gives the part's position at each level, as in 2.1. */
  private static @Nullable String damage(MimeTree part, String number, byte[] email)
      throws MessagingException {
    MimeTree.Slice content = part.encodedContent();
    if (BINARY.matcher(String.valueOf(part.part().getEncoding())).matches()
        && !HAS_LINES.matcher(part.type()).matches()
        && RawMessage.convertsLineEnds(email, content.start(), content.end())) {
      return "%s%s has the transfer encoding binary, and CRLF line ends would change its bytes"
          .formatted(
              number.isEmpty() ? "its body" : "part " + number,
              MEDIA_TYPE.matcher(part.type()).matches() ? " (" + part.type() + ")" : "");
    }
    String prefix = number.isEmpty() ? "" : number + ".";
    for (int i = 0; i < part.children().size(); i++) {
      String damage = damage(part.children().get(i), prefix + (i + 1), email);
      if (damage != null) {
        return damage;
      }
    }
    return null;
  }
}
