package id.kabar.support.addresses;

import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A customer's email address, to be found in what a service has stored. As a word of its own:
 * {@code rani@example.com} is not {@code ani@example.com}.
 *
 * @param spellings every way to write it; case and Unicode composition are ignored
 */
public record StoredAddress(Collection<String> spellings) {

  /** The one normalization of addresses: two spellings are equal if their folded forms are. */
  public static String fold(String address) {
    return CaseFolding.fold(address);
  }

  /** Like {@link #pattern()}, for a value that is the address and nothing else. */
  public String exactPattern() {
    return "^(?:" + either() + ")$";
  }

  /**
   * Finds the address in text, in Java or with PostgreSQL's case-sensitive operator {@code ~}. An
   * apostrophe, dot or hyphen before it belongs to another address only if it follows a letter. No
   * match starts within an escape of JSON, and the quotes of a local part may be escaped.
   */
  public String pattern() {
    String start = "(?:(?<![\\w%+&\\\\\u00c0-\u1fff])(?<!\\w[.'-])|(?<=\\\\[nrt]))";
    String address = either().replace("\\@", "@|%40").replace("\\\"", "\\\\?\"");
    return start + "(" + address + ")(?![\\w-]|\\.\\w)";
  }

  public boolean isIn(String text) {
    return Pattern.compile(pattern()).matcher(text).find();
  }

  /** Precedes the erasure from the rest of a JSON text, which could make two names equal. */
  public String eraseFromNames(String json) {
    Pattern address = Pattern.compile(pattern());
    return JsonNames.replace(json, name -> address.matcher(name).replaceAll("erased"));
  }

  private String either() {
    return spellings.stream()
        .flatMap(spelling -> Stream.of(spelling.toLowerCase(Locale.ROOT), fold(spelling)))
        .distinct()
        .map(CaseFolding::pattern)
        .collect(Collectors.joining("|"));
  }
}
