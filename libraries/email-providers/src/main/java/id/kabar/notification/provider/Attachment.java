package id.kabar.notification.provider;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file of an email. Its name, media type and content id are safe to pass to any provider.
 *
 * @param name in any script; control characters and line separators are replaced by {@code _}, and
 *     a blank name by {@code attachment}
 * @param contentType a media type, such as {@code application/pdf}; one that is malformed, or that
 *     MIME does not allow to be Base64-encoded, is replaced by {@code application/octet-stream}
 * @param content shared between emails, so it must not be modified
 * @param contentId without angle brackets, if the HTML shows the file by a {@code cid:} URL; a
 *     space, double quote, backslash, angle bracket or anything but printable ASCII is replaced by
 *     {@code _}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Attachment(
    String name,
    String contentType,
    byte[] content,
    @JsonInclude(Include.NON_NULL) @Nullable String contentId) {

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");
  static final Pattern UNSAFE_IN_ID = Pattern.compile("[^!-~]|[\"\\\\<>]");
  private static final String TOKEN = "[\\w!#$&^.+-]{1,127}";

  /** Mail servers and clients parse and rewrite message and multipart parts (RFC 2045, 6.4). */
  private static final Pattern OPAQUE_TYPE =
      Pattern.compile(
          "(?i)(?!message/|multipart/)T/T( ?; ?(?!name=)T=(T|\"[ -~&&[^\"\\\\]]{0,127}\")){0,10}"
              .replace("T", TOKEN));

  public Attachment {
    name = name.isBlank() ? "attachment" : CONTROL.matcher(name).replaceAll("_");
    if (!OPAQUE_TYPE.matcher(contentType).matches()) {
      contentType = "application/octet-stream";
    }
    contentId =
        contentId == null || contentId.isEmpty()
            ? null
            : UNSAFE_IN_ID.matcher(contentId).replaceAll("_");
  }

  public Attachment(String name, String contentType, byte[] content) {
    this(name, contentType, content, null);
  }

  /** The size of these files together, before encoding. */
  public static long totalBytes(List<Attachment> files) {
    return files.stream().mapToLong(file -> file.content.length).sum();
  }

  /** The media type without parameters such as {@code charset}. */
  public String baseType() {
    return contentType.split(" ?;", 2)[0];
  }

  /** Omits the name, because this text may be logged. */
  @Override
  public String toString() {
    return "Attachment[" + contentType + ", " + content.length + " bytes]";
  }
}
