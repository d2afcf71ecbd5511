package id.kabar.notification.sending.failure;

import id.kabar.notification.provider.FailureReport;
import java.util.regex.Pattern;

/**
 * Identifies a reply: two replies are the same if their signatures are equal. Servers add queue
 * ids, host names and times to otherwise identical replies, so those do not count.
 *
 * @param hash stored in {@code failed_call}, so its derivation must not change
 */
public record Signature(int hash) {

  /** A domain or a word with a digit, other than the status and the enhanced status. */
  private static final Pattern VARIABLE_WORD =
      Pattern.compile(
          "(?<!\\S)(?<!^(?:HTTP|SMTP) )(?![45]\\.\\d\\.\\d+ )[^\\s\\d]*(?:\\d|\\w\\.\\w)\\S*");

  /** Takes {@link FailureReport#masked()} or {@link Failure#detail()}. */
  public static Signature of(String description) {
    String reply = description.split(Failure.SETTINGS_PREFIX, 2)[0];
    return new Signature(VARIABLE_WORD.matcher(reply).replaceAll("#").hashCode());
  }
}
