package id.kabar.testenvironment;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Removes the shell's settings from this JVM before its first test, so that neither a test nor a
 * process that it starts reaches a server that they name. It lists what stays, because Spring reads
 * any variable as a setting.
 */
public final class ShellIsolation implements TestExecutionListener {

  private static final Pattern KEPT_VARIABLES =
      Pattern.compile(
          """
          # The system
          PATH | HOME | USER | LOGNAME | SHELL | PWD | TERM | TMPDIR | TZ | TZDIR | XDG_.*
          | LANG | LANGUAGE | LC_.* | LOCALE_ARCHIVE | (LD|DYLD|NIX|FONTCONFIG|__CF)_.*
          # Proxies and certificates
          | (?i:(http|https|all|no)_proxy) | SSL_CERT_(FILE|DIR) | (CURL|REQUESTS)_CA_BUNDLE
          # Java, Maven and Git
          | JAVA_HOME.* | JAVA_TOOL_OPTIONS | JDK_JAVA_OPTIONS | _JAVA_OPTIONS | (MAVEN|MVNW)_.*
          | GIT_(CONFIG|EXEC|SSL)_.* | DEVELOPER_DIR
          # Docker, which may use SSH and a keyring
          | (DOCKER|BUILDX|BUILDKIT|TESTCONTAINERS|KIND)_.* | CONTAINER_(HOST|CONNECTION)
          | SSH_AUTH_SOCK | DBUS_SESSION_BUS_ADDRESS
          # The other languages, and version managers
          | PYTHON(HOME|PATH|DONTWRITEBYTECODE|UNBUFFERED) | PHPRC | PHP_INI_SCAN_DIR
          | NODE_(PATH|EXTRA_CA_CERTS) | (?i:npm_config_.*) | (PIP|CONDA|PYENV|NVM|VOLTA|ASDF|MISE)_.*
          # CI and the tests
          | CI | COMMIT | GITHUB_(REPOSITORY|SERVER_URL) | RUNNER_TRACKING_ID | WITHOUT_MAILERS
          | KABAR_(CI_TOOLS|FAKETIME|NODE_MODULES|REQUIRE_PROGRAMS)
          """,
          Pattern.COMMENTS);

  private static final Pattern KEPT_PROPERTIES =
      Pattern.compile(
          """
          # The JDK, including proxies and trust stores
          (java|javax|jdk|sun|com[.]sun|os|user|file|line|stdin|stdout|stderr|https?)[.].* | socks.*
          # The build and Docker
          | (maven|aether|surefire|junit|jna|docker|testcontainers)[.].* | api[.]version
          # The tests' options, but not the starter's settings or another installation
          | kabar[.](?!(?i:mail)|checkout).*
          """,
          Pattern.COMMENTS);

  /** Every JVM reads these, including those that tests start. */
  private static final List<String> JVM_OPTIONS =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Maven passes its properties on to tests. The builds that tests start need them all. */
  private static final List<String> MAVEN_OPTIONS = List.of("MAVEN_ARGS", "MAVEN_OPTS");

  /** Not when the session opens: Maven opens one in its own JVM to find the test classes. */
  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    try {
      removeVariables();
      removeProperties();
    } catch (Throwable e) {
      // JUnit would only log the exception, and run the tests.
      System.err.printf(
          "Failed to hide the shell's settings from the tests: %s%nRun them with ./mvnw and a JDK 25, on Linux or macOS.%n",
          e);
      System.exit(1);
    }
  }

  private static void removeVariables() throws Throwable {
    for (String name : List.copyOf(System.getenv().keySet())) {
      if (!KEPT_VARIABLES.matcher(name).matches()) {
        ProcessVariables.remove(name);
      }
    }
  }

  private static void removeProperties() throws Throwable {
    for (String variable : MAVEN_OPTIONS) {
      clearSettingsOf(variable);
    }
    for (String variable : JVM_OPTIONS) {
      if (clearSettingsOf(variable)) {
        String rest =
            Option.allIn(variable).stream()
                .filter(option -> !isSetting(option))
                .map(Option::text)
                .collect(joining(" "));
        if (rest.isEmpty()) {
          ProcessVariables.remove(variable);
        } else {
          ProcessVariables.set(variable, rest);
        }
      }
    }
  }

  /** Returns whether the variable has any. */
  private static boolean clearSettingsOf(String variable) throws IOException {
    List<Option> settings =
        Option.allIn(variable).stream().filter(ShellIsolation::isSetting).toList();
    settings.forEach(setting -> setting.property().ifPresent(System::clearProperty));
    return !settings.isEmpty();
  }

  private static boolean isSetting(Option option) {
    return option.property().filter(name -> !KEPT_PROPERTIES.matcher(name).matches()).isPresent();
  }
}
