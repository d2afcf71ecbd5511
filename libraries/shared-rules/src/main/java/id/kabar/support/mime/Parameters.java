package id.kabar.support.mime;

import jakarta.mail.internet.MimeUtility;
import jakarta.mail.internet.ParameterList;
import jakarta.mail.internet.ParseException;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the parameters of a header so that Jakarta Mail reads them as mail clients do. Its own
 * lenient switch applies to the whole process, and takes a valid comment for a part of the value.
 */
final class Parameters {

  /** A quoted value, or else in the group a value without quotes. */
  private static final Pattern VALUE =
      Pattern.compile("=\\s*+(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|([^;]++))");

  /** RFC 2231. */
  private static final Pattern CHARSET = Pattern.compile("(?<=\\*=\"?)[\\w-]++(?=')");

  private Parameters() {}

  static String repaired(String header) {
    String relabeled =
        CHARSET
            .matcher(header)
            .replaceAll(it -> Charsets.of(it.group()).map(Charset::name).orElse("$0"));
    if (relabeled.contains("=(")) { // a name such as "(1) a.pdf" begins with no comment
      return withQuotes(relabeled);
    }
    try {
      var _ = new ParameterList(relabeled.replaceFirst("[^;]*", ""));
      return relabeled;
    } catch (ParseException malformed) {
      return withQuotes(relabeled);
    }
  }

  private static String withQuotes(String header) {
    return VALUE
        .matcher(MimeUtility.unfold(header))
        .replaceAll(it -> it.group(1) == null ? "$0" : quoted(it.group(1)));
  }

  private static String quoted(String value) {
    return Matcher.quoteReplacement("=\"" + value.strip().replaceAll("[\"\\\\]", "\\\\$0") + '"');
  }
}
