package id.kabar.testservers;

import id.kabar.serviceclient.Programs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Finds the programs that a test needs besides the JDK. If one is missing, the test is skipped with
 * a message, or fails where {@code KABAR_REQUIRE_PROGRAMS=true} is set, as it is in CI.
 */
public final class ExternalProgram {

  private ExternalProgram() {}

  /** Returns the program from the PATH or from the folders where Debian installs servers. */
  public static Path require(String name) {
    requireSlowTier(name);
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.concat(
            Stream.of(path.split(File.pathSeparator, -1)),
            Stream.of("/usr/sbin", "/usr/local/sbin"))
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> missing(name + " is not installed"));
  }

  /** Requires client programs that can dump the embedded PostgreSQL. */
  public static void requirePostgresClient() {
    String version = Programs.output(require("pg_dump").toString(), "--version");
    if (Integer.parseInt(version.replaceFirst("(?s)\\D+(\\d+).*", "$1")) < 18) {
      throw missing("pg_dump is older than the embedded PostgreSQL 18");
    }
  }

  /** Returns the {@code node_modules} folder with the packages of tests/node-tools. */
  public static Path nodeModules() {
    require("node");
    String folder = System.getenv("KABAR_NODE_MODULES");
    if (folder == null || !Files.isDirectory(Path.of(folder))) {
      throw missing("KABAR_NODE_MODULES does not name the installed packages of tests/node-tools");
    }
    return Path.of(folder).toAbsolutePath();
  }

  /** Returns the exception that skips or fails a test whose prerequisite is missing. */
  public static RuntimeException missing(String reason) {
    requireSlowTier(reason);
    String message = reason + " (see .ci/install-tools)";
    if (Boolean.parseBoolean(System.getenv("KABAR_REQUIRE_PROGRAMS"))) {
      return new IllegalStateException(message);
    }
    LogOnFailure.CONSOLE.println("SKIPPED: a test, because " + message); // for ./kabar prove
    return new TestAbortedException(message);
  }

  /** The quick tier must behave the same whatever is installed. */
  private static void requireSlowTier(String program) {
    if (Boolean.getBoolean("kabar.quick-tier")) {
      throw new IllegalStateException(
          "A test of the quick tier needs another program (" + program + "); tag it \"slow\"");
    }
  }
}
