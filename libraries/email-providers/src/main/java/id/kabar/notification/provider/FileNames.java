package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Encodes the names of attachments for MIME headers. */
public final class FileNames {

  /** What every parser reads unchanged between quotes; some read {@code =?} as an encoded word. */
  private static final Pattern PLAIN =
      Pattern.compile("(?! |.*(  | $|=\\?))[ -~&&[^\"\\\\;]]{1,255}");

  /** At most 44 bytes, which fit an encoded word. Some clients decode each piece on its own. */
  private static final Pattern PIECE = Pattern.compile("(?s).{1,11}");

  private FileNames() {}

  /** The name in printable ASCII, as RFC 2047 encoded words unless it is plain. */
  public static String ascii(String name) {
    if (PLAIN.matcher(name).matches()) {
      return name;
    }
    return pieces(name).stream()
        .map(piece -> Base64.getEncoder().encodeToString(piece.getBytes(UTF_8)))
        .collect(joining("?= =?UTF-8?B?", "=?UTF-8?B?", "?="));
  }

  /** The parameter {@code filename}, in RFC 2231's form with one line per piece unless plain. */
  public static String parameter(String name) {
    if (PLAIN.matcher(name).matches()) {
      return "filename=\"" + name + "\"";
    }
    List<String> lines = new ArrayList<>();
    for (String piece : pieces(name)) {
      String encoded = URLEncoder.encode(piece, UTF_8).replace("+", "%20").replace("*", "%2A");
      lines.add("filename*" + lines.size() + (lines.isEmpty() ? "*=UTF-8''" : "*=") + encoded);
    }
    return String.join(";\r\n ", lines);
  }

  private static List<String> pieces(String name) {
    return PIECE.matcher(name).results().map(MatchResult::group).toList();
  }
}
