package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Adapts the content ids of inline attachments to the HTML and to a provider's limits. */
public final class ContentIds {

  private ContentIds() {}

  /** Mail clients may hide an inline file that the HTML does not show. */
  public static Attachment inlineIfShown(Attachment file, Email email) {
    String id = file.contentId();
    return id == null || urlOf(id).matcher(email.html()).find()
        ? file
        : new Attachment(file.name(), file.contentType(), file.content());
  }

  /**
   * Replaces each id that the provider would reject, also in the HTML. The replacement has 42
   * letters, digits, hyphens and one {@code @}, and is the same for every attempt.
   *
   * @param allowed a regular expression for the ids that the provider accepts
   */
  public static Email restrict(Email email, String allowed) {
    String html = email.html();
    List<Attachment> files = new ArrayList<>();
    for (Attachment file : email.attachments()) {
      String id = file.contentId();
      if (id == null || id.matches(allowed)) {
        files.add(file);
      } else {
        String other = UUID.nameUUIDFromBytes(id.getBytes(US_ASCII)) + "@kabar";
        html = urlOf(id).matcher(html).replaceAll("cid:" + other);
        files.add(new Attachment(file.name(), file.contentType(), file.content(), other));
      }
    }
    return email.withHtml(html).withAttachments(files);
  }

  /** The URL may percent-encode any character (RFC 2392). */
  private static Pattern urlOf(String id) {
    return Pattern.compile(
        id.chars()
            .mapToObj(
                c ->
                    String.format(
                        Locale.ROOT, "(?:%s\\x%02x|(?i:%%%02x))", c == '&' ? "&amp;|" : "", c, c))
            .collect(joining("", "(?i:cid:)", "(?![^\\s\"'<>)&])")));
  }
}
