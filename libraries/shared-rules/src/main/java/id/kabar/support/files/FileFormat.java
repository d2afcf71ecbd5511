package id.kabar.support.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Completes the name and the media type of an attachment, so that mail clients can open it. */
public final class FileFormat {

  private static final String UNKNOWN = "application/octet-stream";
  private static final String PDF = "application/pdf";
  private static final String CALENDAR = "text/calendar";
  private static final String OFFICE = "application/vnd.openxmlformats-officedocument.";

  /** Covers a PDF's signature, which may follow other bytes, and a calendar's own properties. */
  private static final int HEAD_BYTES = 8192;

  /** Unlike the end of "Invoice 28.12.2026" or "Invoice No.A17". */
  private static final Pattern EXTENSION = Pattern.compile("(?i)\\.\\d?[a-z]{1,12}(\\d[a-z]?)?$");

  private static final Pattern METHOD = Pattern.compile("(?im)^METHOD:([a-z-]{1,40}) *$");

  /** The signature is null for a format that its content does not identify. */
  private record Format(String type, String extension, @Nullable String signature) {

    boolean starts(String head) {
      return signature != null && Pattern.compile(signature).matcher(head).lookingAt();
    }
  }

  private static final List<Format> FORMATS =
      List.of(
          new Format("image/png", "png", "\\x89PNG"),
          new Format("image/jpeg", "jpg", "\\xFF\\xD8\\xFF"),
          new Format("image/gif", "gif", "GIF8[79]a"),
          new Format(CALENDAR, "ics", "(?i)(\\xEF\\xBB\\xBF)?\\s*BEGIN:VCALENDAR"),
          new Format(PDF, "pdf", "[^\\x00]{0,1024}?%PDF-"),
          new Format("application/zip", "zip", null),
          new Format("application/xml", "xml", null),
          new Format("application/json", "json", null),
          new Format(OFFICE + "spreadsheetml.sheet", "xlsx", null),
          new Format(OFFICE + "wordprocessingml.document", "docx", null),
          new Format("text/xml", "xml", null),
          new Format("text/csv", "csv", null),
          new Format("text/plain", "txt", null));

  private FileFormat() {}

  /**
   * Returns the type that the content has if neither the name nor the given type identifies it. A
   * calendar gets its charset and method, without which clients show no invitation.
   */
  public static String type(String name, String given, byte[] content) {
    String head = head(content);
    String type =
        FORMATS.stream()
            .filter(it -> given.equals(UNKNOWN) && it.starts(head))
            .filter(
                it ->
                    !hasExtension(name)
                        || name.toLowerCase(Locale.ROOT).endsWith("." + it.extension()))
            .map(Format::type)
            .findFirst()
            .orElse(given);
    if (!type.startsWith(CALENDAR)) {
      return type;
    }
    Matcher method = METHOD.matcher(head);
    boolean utf8 = new String(content, UTF_8).indexOf(0xFFFD) < 0;
    return type
        + (utf8 && !type.contains("charset=") ? "; charset=UTF-8" : "")
        + (method.find() && !type.contains("method=")
            ? "; method=" + method.group(1).toUpperCase(Locale.ROOT)
            : "");
  }

  /**
   * Returns the name with the extension of its type, if it has none. A PDF also gets it after
   * another ending, as in "Invoice shop.com".
   */
  public static String name(String given, String type) {
    return of(type)
        .filter(
            format ->
                format.type().equals(PDF)
                    ? !given.matches("(?i).*\\.(pdf|ai|p7m)")
                    : !hasExtension(given))
        .map(format -> given + (given.endsWith(".") ? "" : ".") + format.extension())
        .orElse(given);
  }

  /** Describes content that is not what its type or its name states, without quoting either. */
  public static Optional<String> mismatch(String name, String type, byte[] content) {
    return of(type)
        .or(
            () ->
                FORMATS.stream()
                    .filter(it -> name.toLowerCase(Locale.ROOT).endsWith("." + it.extension()))
                    .findFirst())
        .filter(format -> format.signature() != null && !format.starts(head(content)))
        .map(
            format ->
                "is not a valid "
                    + format.extension().toUpperCase(Locale.ROOT)
                    + " file; it may be an error page, or be encoded twice");
  }

  private static Optional<Format> of(String type) {
    return FORMATS.stream().filter(it -> it.type().equals(type.split(";", 2)[0])).findFirst();
  }

  private static boolean hasExtension(String name) {
    return EXTENSION.matcher(name).find();
  }

  private static String head(byte[] content) {
    return new String(content, 0, Math.min(content.length, HEAD_BYTES), ISO_8859_1);
  }
}
