package id.kabar.support.configuration;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The names and values of settings with which no service starts. */
public final class SettingRules {

  private static final Pattern OF_KABAR =
      Pattern.compile(
          "(?i)(email|notification|operator|orders|outbox|relay|spring|server|management)[._].*");

  private static final char REPLACEMENT_CHARACTER = 0xFFFD;

  private SettingRules() {}

  /**
   * Returns the successor of each old name. An old backup restores its settings, and ignoring these
   * could double an email.
   */
  public static Map<String, String> successors() {
    return new TreeMap<>(
        Map.of(
            "email.deadline", "email.timeout",
            "email.key-window", "email.idempotency-key-ttl",
            "email.remembers-keys", "email.idempotency-keys",
            "email.repeat-unknown-after", "email.retry-unknown-after"));
  }

  /** Returns the environment variable of a setting. */
  public static String variable(String name) {
    return name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }

  /** As in the services, a name's case and separators do not count. */
  public static boolean isSameName(String one, String other) {
    return one.replaceAll("[._-]", "").equalsIgnoreCase(other.replaceAll("[._-]", ""));
  }

  /** Whether Kabar reads this name. The environment also has the variables of other programs. */
  public static boolean isOfKabar(String name) {
    return OF_KABAR.matcher(name).matches();
  }

  /**
   * Whether a decoder has replaced bytes in this value. One with a NUL is no text: a folder of
   * secrets may also hold a key store.
   */
  public static boolean isGarbled(String value) {
    return value.indexOf(REPLACEMENT_CHARACTER) >= 0 && value.indexOf(0) < 0;
  }
}
