package id.kabar.notification.content.templates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.web.util.UriUtils;

/** Where a link begins and ends, and how a value continues one without changing its host. */
public final class Links {

  /** The scripts that put no space after a link, as the content of a character class. */
  static final String UNSPACED =
      "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}";

  /** Ends a link in running text. The first lookahead saves ASCII text the search for scripts. */
  static final Pattern END =
      Pattern.compile(
          "[\\s<>\"]|(?=\\P{ASCII})(?:\\p{Z}|[\\p{P}&&\\P{Pd}]|(?<=[\\p{Alnum},;!)\\]])(?=["
              + UNSPACED
              + "]++(?![/?])))");

  private static final Pattern HTTP_URL =
      Pattern.compile("(?i)https?://[^\\s\\p{Cntrl}/][^\\p{Cntrl}]*");
  private static final Pattern SCHEME = Pattern.compile("(?i)https?:/{2,}");
  private static final Pattern ORIGIN = Pattern.compile("(?i)(https?:)?//[^/?#]+");

  private static final Pattern INCOMPLETE_HREF =
      Pattern.compile("(?i)<a\\s[^<>]*\\bhref\\s*=\\s*[\"']?(://|https?://[/?#:\"'>])");
  private static final Pattern WITHOUT_HOST = Pattern.compile("(?im)https?://([/?#:]|$)");

  private static final Pattern LINK_NAME = Pattern.compile("(?i).*(url|link)");
  private static final Pattern PATH_NAME =
      Pattern.compile("(?i).*(path|pathname|route|uri|url|link)");
  private static final Pattern QUERY_NAME = Pattern.compile("(?i).*(query_?(string)?|params)");

  /** Such a field is one component, whatever its value looks like. */
  private static final Pattern ID_NAME =
      Pattern.compile("(?i).*(token|code|key|id|number|reference|sku)");

  /** A token that happens to contain a slash is no path. */
  private static final String BASE64 = "(?=[^/]*[A-Z+]|.*[+=])[A-Za-z0-9+/]{15,}=*$";

  private static final Pattern LIKE_RELATIVE_PATH =
      Pattern.compile("(?!" + BASE64 + ")[a-z0-9][\\w.-]*(/|\\?\\w+=).*|#[a-z!/].*");
  private static final Pattern LIKE_QUERY = Pattern.compile("[?&]\\w+=.*");

  private static final Pattern LIKE_PATH = Pattern.compile("(?s)/(?!" + BASE64 + ").*|\\?\\w+=.*");

  /** As the encoders of PHP, JavaScript and Python write it, with at least one escape. */
  private static final Pattern ENCODED =
      Pattern.compile("(?=.*%)(?!.*%(?!\\p{XDigit}{2}))[\\w.~!*'()+/%-]+=*");

  private static final Pattern NOT_IN_TOKEN = Pattern.compile("[^%+]+");
  private static final Pattern NOT_IN_PATH =
      Pattern.compile("[^\\w.~/?#&=+,;:@!$*%-]+|%(?!\\p{XDigit}{2})");

  private Links() {}

  /** Returns the value if it is an HTTP or HTTPS URL, and otherwise an empty string. */
  public static String httpUrl(String value) {
    String url = value.strip();
    return HTTP_URL.matcher(url).matches() ? url.replace(" ", "%20") : "";
  }

  /** Whether a field is named as a link, such as {@code payUrl}. */
  public static boolean isLinkName(String field) {
    return LINK_NAME.matcher(field).matches();
  }

  /** Whether a link has no host, or has lost a scheme that is not HTTP or HTTPS. */
  public static boolean hasIncompleteHref(String html) {
    return INCOMPLETE_HREF.matcher(html).find();
  }

  /** Whether running text has a link without a host. */
  public static boolean lacksHost(String text) {
    return WITHOUT_HOST.matcher(text).find();
  }

  /** Returns what a value adds as the scheme of the text after it, or an empty string. */
  static String scheme(String value, String next) {
    if (!next.startsWith("://")) {
      return next.startsWith("//") && value.matches("(?i)https?:") ? value : "";
    }
    String name = value.isBlank() ? "https" : value.strip().replaceFirst(":/*$", "");
    return name.matches("(?i)https?") ? name : "";
  }

  /** Returns the link that running text ends in, or an empty string. */
  static String atEndOf(String text) {
    String[] words = END.split(text, -1);
    String last = words[words.length - 1];
    Matcher scheme = SCHEME.matcher(last);
    return scheme.find() ? last.substring(scheme.start()) : "";
  }

  /** Whether more text would become part of the link's host. */
  static boolean endsInHost(String link) {
    return ORIGIN.matcher(link).matches();
  }

  /**
   * Returns what a field adds to a link: a path, a query, or else one encoded component.
   *
   * @param afterBase whether the field follows a value that the template uses as a base URL
   * @param inText whether the link is in running text, rather than in an attribute
   */
  static String continuation(
      String link, String field, String value, boolean afterBase, boolean inText) {
    if (value.isEmpty() || SCHEME.matcher(link).matches()) {
      return ""; // it must not stand in for a missing host
    }
    if (link.equalsIgnoreCase("mailto:")) {
      return encode(value).replace("%40", "@");
    }
    if (endsInHost(link)) {
      return afterHost(link, value);
    }
    if (ID_NAME.matcher(field).matches()
        || !ORIGIN.matcher(link).lookingAt()
        || !httpUrl(value).isEmpty()) {
      return component(value);
    }
    return link.contains("?") || link.contains("=")
        ? inQuery(link, field, value, afterBase)
        : inPath(link, field, value, afterBase, inText);
  }

  static boolean isPort(String link, String value) {
    return link.endsWith(":") && value.matches("\\d+");
  }

  /** A slash keeps a value such as {@code .other.example} out of the host. */
  private static String afterHost(String link, String value) {
    boolean endsHost = isPort(link, value) || "/?#".indexOf(value.charAt(0)) >= 0;
    return (endsHost ? "" : "/") + encode(NOT_IN_PATH, value);
  }

  /** Whole parameters, such as {@code a=1&b=2}, keep their separators. */
  private static String inQuery(String link, String field, String value, boolean afterBase) {
    boolean named = QUERY_NAME.matcher(field).matches();
    boolean followsSeparator = link.matches(".*([?&]|&amp;)");
    boolean bringsSeparator = !link.endsWith("=") && LIKE_QUERY.matcher(value).matches();
    boolean parameters =
        (followsSeparator && (named || value.matches("\\w+=[^=].*")))
            || (bringsSeparator && (named || afterBase));
    return parameters ? encode(NOT_IN_PATH, value.replaceFirst("^\\?", "&")) : component(value);
  }

  /** A path, such as {@code /orders/7}, keeps its slashes. */
  private static String inPath(
      String link, String field, String value, boolean afterBase, boolean inText) {
    boolean afterSlash = link.endsWith("/");
    boolean relativePath =
        (afterBase || (inText && afterSlash)) && LIKE_RELATIVE_PATH.matcher(value).matches();
    boolean absolutePath = (afterBase || !afterSlash) && LIKE_PATH.matcher(value).matches();
    return PATH_NAME.matcher(field).matches() || relativePath || absolutePath
        ? encode(NOT_IN_PATH, afterSlash && value.startsWith("/") ? value.substring(1) : value)
        : component(value);
  }

  private static String component(String value) {
    return ENCODED.matcher(value).matches() ? encode(NOT_IN_TOKEN, value) : encode(value);
  }

  static String encode(String value) {
    return UriUtils.encode(value, UTF_8);
  }

  static String encode(Pattern characters, String value) {
    return characters.matcher(value).replaceAll(found -> encode(found.group()));
  }
}
