package id.kabar.orders.attachment;

import id.kabar.orders.api.InvalidValue;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.http.MediaType;
import org.springframework.http.MediaTypeFactory;

/** The media type of a file, in a form that is safe in a header. */
final class FileType {

  private static final String NAME = "[a-z0-9][a-z0-9!#$&^_.+-]{0,126}"; // RFC 6838
  private static final Pattern TYPE =
      Pattern.compile("(?i)(" + NAME + "/" + NAME + ") *(;\\P{Cc}*)?");

  /** The parameters that change how a text file or a calendar invitation is read. */
  private static final List<String> KEPT_PARAMETERS = List.of("charset", "method");

  private FileType() {}

  /**
   * @throws InvalidValue if it is no media type
   */
  static String of(String given) {
    Matcher parts = TYPE.matcher(given);
    if (!parts.matches()) {
      throw new InvalidValue("must be a media type, such as application/pdf, or be omitted");
    }
    StringBuilder type = new StringBuilder(encodable(parts.group(1).toLowerCase(Locale.ROOT)));
    for (String parameter : KEPT_PARAMETERS) {
      Matcher value =
          Pattern.compile("(?i); *" + parameter + "=\"?([\\w.-]{1,40})\"? *(;|$)").matcher(given);
      if (value.find()) {
        type.append("; ").append(parameter).append('=').append(value.group(1));
      }
    }
    return type.toString();
  }

  static String byExtension(String fileName) {
    return encodable(
        MediaTypeFactory.getMediaType(fileName)
            .orElse(MediaType.APPLICATION_OCTET_STREAM)
            .toString());
  }

  /** MIME forbids Base64 for these types, and without it the bytes may change in transit. */
  private static String encodable(String type) {
    return type.startsWith("multipart/") || type.startsWith("message/")
        ? MediaType.APPLICATION_OCTET_STREAM_VALUE
        : type;
  }
}
