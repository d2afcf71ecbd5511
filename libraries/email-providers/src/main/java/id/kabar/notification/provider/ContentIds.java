package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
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
    return id == null || urlsOf(List.of(id)).matcher(email.html()).find()
        ? file
        : new Attachment(file.name(), file.contentType(), file.content());
  }

  /**
   * Replaces each id that the provider would reject, also in the HTML.
   *
   * @param allowed a regular expression for the ids that the provider accepts
   */
  public static Email restrict(Email email, String allowed) {
    List<String> rejected = new ArrayList<>();
    List<Attachment> files = new ArrayList<>();
    for (Attachment file : email.attachments()) {
      String id = file.contentId();
      if (id == null || id.matches(allowed)) {
        files.add(file);
      } else {
        rejected.add(id);
        files.add(new Attachment(file.name(), file.contentType(), file.content(), substitute(id)));
      }
    }
    return email.withHtml(withSubstitutes(email.html(), rejected)).withAttachments(files);
  }

  /** Whether an {@link Attachment} keeps this id unchanged. */
  public static boolean isValid(String id) {
    return !Attachment.UNSAFE_IN_ID.matcher(id).find();
  }

  /** Has 42 letters, digits, hyphens and one {@code @}, and is the same for every attempt. */
  public static String substitute(String id) {
    return UUID.nameUUIDFromBytes(id.getBytes(UTF_8)) + "@kabar";
  }

  /** Points the URLs of these ids to their {@link #substitute}s, in one pass over the HTML. */
  public static String withSubstitutes(String html, List<String> ids) {
    // In reverse order, so that "logo 1" is not found inside "logo 1 large".
    List<String> sorted = ids.stream().sorted(Comparator.reverseOrder()).toList();
    return ids.isEmpty()
        ? html
        : urlsOf(sorted)
            .matcher(html)
            .replaceAll(
                url -> {
                  int group = 1;
                  while (url.group(group) == null) {
                    group++;
                  }
                  return "cid:" + substitute(sorted.get(group - 1));
                });
  }

  /** Has a group for each id. */
  private static Pattern urlsOf(List<String> ids) {
    return Pattern.compile(
        ids.stream()
            .map(
                id ->
                    id.codePoints().mapToObj(ContentIds::spellings).collect(joining("", "(", ")")))
            .collect(joining("|", "(?i:cid:)(?:", ")(?![^\\s\"'<>)&])")));
  }

  /** The URL may percent-encode any character (RFC 2392). */
  private static String spellings(int c) {
    String encoded =
        HexFormat.of().withPrefix("%").formatHex(Character.toString(c).getBytes(UTF_8));
    return String.format(
        Locale.ROOT, "(?:%s\\x{%x}|(?i:%s))", c == '&' ? "&amp;|" : "", c, encoded);
  }
}
