package id.kabar.support.configuration;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The names and values of settings with which no service starts. */
public final class SettingRules {

  private static final Pattern OF_KABAR =
      Pattern.compile(
          "(?i)(email|notification|operator|orders|outbox|relay|spring|server|management)[._].*");

  private static final char REPLACEMENT_CHARACTER = 0xFFFD;

  private SettingRules() {}

  /** Returns the successor of each old name. Ignoring some of them could double an email. */
  public static Map<String, String> successors() {
    var file = new Properties();
    try (InputStream in = SettingRules.class.getResourceAsStream("old-setting-names.properties")) {
      file.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> successors = new TreeMap<>();
    file.forEach((old, successor) -> successors.put(old.toString(), successor.toString()));
    return successors;
  }

  /** Returns the environment variable of a setting. */
  public static String variable(String name) {
    return name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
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
