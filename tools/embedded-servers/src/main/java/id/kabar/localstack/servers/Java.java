package id.kabar.localstack.servers;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The Java that runs this, for processes that are to run on the same. */
public final class Java {

  private Java() {}

  public static String executable() {
    return program("java").toString();
  }

  /** One of its programs; a runtime lacks those for developers. */
  public static Path program(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name);
  }

  /**
   * The command of a process. Whatever the machine's language is, it speaks English: programs that
   * are not ours fail with the digits or the letter case of others.
   */
  public static List<String> command(String... arguments) {
    return command(Locale.US, arguments);
  }

  public static List<String> command(Locale language, String... arguments) {
    return Stream.concat(
            Stream.of(
                executable(),
                "-Duser.language=" + language.getLanguage(),
                "-Duser.country=" + language.getCountry()),
            Stream.of(arguments))
        .toList();
  }

  /** The class path of this JVM; under Surefire the real one, not its jar that only names it. */
  public static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }
}
