package id.kabar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

/** The script that starts the command, in fresh, edited and unusual checkouts. */
@Tag("slow")
class KabarScriptIT {

  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

  private static final String BUILD = "the build was started";

  @TempDir private Path folder;

  private final List<Path> links = new ArrayList<>();

  private record Run(int code, String output) {}

  @AfterEach
  void unlink() throws IOException {
    for (Path link : links) {
      Files.delete(link);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "up --help", "chaos -h", "bench -- --help", "--version"})
  void helpIsGivenWithoutABuild(String question) throws Exception {
    Path checkout = checkout("fresh");

    Run help = run(checkout, Map.of(), "./kabar " + question);

    assertThat(help.output()).contains("Start all services", "./kabar up").doesNotContain(BUILD);
    assertThat(help.code()).isZero();
  }

  @Test
  void helpIsGivenWithoutABuildWhereSourcesAreYounger() throws Exception {
    Path checkout = checkout("edited");
    takeBuilt(checkout);
    Path source = checkout.resolve("tools/local-stack/src/main/New.java");
    Files.createDirectories(source.getParent());
    Files.createFile(source);

    Run help = run(checkout, Map.of(), "./kabar up --help");

    assertThat(help.output()).contains("Usage: kabar up").doesNotContain(BUILD);
    assertThat(help.code()).isZero();
    assertThat(run(checkout, Map.of(), "./kabar up").output()).contains(BUILD);
  }

  @ParameterizedTest
  @CsvSource({
    "Darwin x86_64, ''",
    "MINGW64_NT-10.0 x86_64, ''",
    "Linux armv7l, ''",
    "Linux x86_64, musl libc"
  })
  void unsupportedSystemIsReferredToDockerBeforeTheBuild(String system, String libc)
      throws Exception {
    Run up = runOn(Map.of("uname", system, "ldd", libc, "sysctl", ""), "--data stack up -d");

    assertThat(up.output()).contains(system, "docker compose up").doesNotContain(BUILD);
    assertThat(up.code()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "Linux aarch64, 0, up, " + BUILD,
    "Darwin arm64, 0, up, " + BUILD,
    "Darwin x86_64, 1, up, " + BUILD,
    "Darwin x86_64, 0, status --on compose, " + BUILD,
    "Darwin x86_64, 0, up --help, Usage:"
  })
  void otherSystemsAndCommandsProceed(String system, String rosetta, String command, String output)
      throws Exception {
    assertThat(runOn(Map.of("uname", system, "sysctl", rosetta), command).output())
        .contains(output);
  }

  @ParameterizedTest
  @CsvSource({
    "logs kafka, 3, `docker compose logs SERVICE`",
    "scale outbox-relay=4, 3, --scale SERVICE=COUNT`",
    "unfreeze kafka, 3, `docker compose unpause SERVICE`",
    "down, 0, `docker compose down`",
    "--data other kill kafka, 3, No stack is running in"
  })
  void processCommandNamesComposeWhileThatRuns(String command, int code, String advice)
      throws Exception {
    Path checkout = checkout("built");
    takeBuilt(checkout);
    String path = pathWith(Map.of("docker", "a-running-container", "kubectl", ""));

    Run run = run(checkout, Map.of("PATH", path, "KABAR_BUILD", "no"), "./kabar " + command);

    assertThat(run.output()).contains(advice);
    assertThat(run.code()).isEqualTo(code);
  }

  /** Runs a command in a fresh checkout, where the given programs print the given lines. */
  private Run runOn(Map<String, String> programs, String command) throws Exception {
    return run(checkout("fresh"), Map.of("PATH", pathWith(programs)), "./kabar " + command);
  }

  private String pathWith(Map<String, String> programs) throws IOException {
    for (var program : programs.entrySet()) {
      Path file = folder.resolve(program.getKey());
      Files.writeString(file, "#!/bin/sh\necho '%s'\n".formatted(program.getValue()));
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
    return folder + ":" + System.getenv("PATH");
  }

  @Test
  void buildProgressIsShownWhileTheOutputIsCaptured() throws Exception {
    Run run = run(checkout("fresh"), Map.of(), "./kabar where >/dev/null");

    assertThat(run.output())
        .containsSubsequence("Building tools/fault-testing", "\n  local-stack\n");
  }

  @Test
  void suggestedCommandsWorkOutsideTheCheckout() throws Exception {
    takeBuilt(checkout("my kabar"));

    Run run = run(folder, Map.of(), "'my kabar/kabar' --data data status");

    assertThat(run.output()).contains("`'my kabar/kabar' --data data up`");
  }

  @Test
  void suggestedCommandsSelectTheSameStack() throws Exception {
    Path checkout = checkout("built");
    takeBuilt(checkout);

    Run run = run(checkout, Map.of(), "./kabar --data './kabar data' status --port-offset=7");

    assertThat(run.output()).contains("`./kabar --data './kabar data' --port-offset 7 up`");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "init shop",
        "backup --folder up",
        "--folder shop restore FILE",
        "--folder=shop upgrade"
      })
  void serverCommandBuildsOnlyItsOwnModule(String command) throws Exception {
    assertThat(run(checkout("fresh"), Map.of(), "./kabar " + command).output())
        .contains("Building tools/one-server;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--data backup status", "logs backup", "--folder", ""})
  void otherArgumentsSelectTheCompleteCommand(String command) throws Exception {
    assertThat(run(checkout("fresh"), Map.of(), "./kabar " + command).output())
        .contains("Building tools/fault-testing;");
  }

  @ParameterizedTest
  @CsvSource({
    "where, fault-testing, true",
    "upgrade, one-server, true",
    "backup, one-server, false"
  })
  void outdatedCommandIsRebuiltOnlyWhereItsVersionMatters(
      String command, String module, boolean rebuilt) throws Exception {
    Path checkout = checkout("pulled");
    Path target = Files.createDirectories(checkout.resolve("tools", module, "target"));
    Files.setLastModifiedTime(
        Files.createFile(target.resolve(module + ".jar")), FileTime.fromMillis(0));
    Files.createFile(checkout.resolve("pom.xml"));

    String output = run(checkout, Map.of("KABAR_BUILD", ""), "./kabar " + command).output();

    assertThat(output.contains(BUILD)).as(output).isEqualTo(rebuilt);
  }

  @ParameterizedTest
  @ValueSource(strings = {"libraries/operator-access", "libraries/service-support"})
  void changedLibraryCausesARebuild(String library) throws Exception {
    assertThat(CHECKOUT.resolve(library, "src/main")).isDirectory();
    Path checkout = checkout("pulled");
    Path target = Files.createDirectories(checkout.resolve("tools/fault-testing/target"));
    Files.setLastModifiedTime(
        Files.createFile(target.resolve("fault-testing.jar")), FileTime.fromMillis(0));
    Files.createDirectories(checkout.resolve(library, "src/main"));

    assertThat(run(checkout, Map.of("KABAR_BUILD", ""), "./kabar where").output()).contains(BUILD);
  }

  @Test
  void serverCommandRunsWithoutTheTestTools() throws Exception {
    Path checkout = checkout("server");
    links.add(
        Files.createSymbolicLink(
            checkout.resolve("tools/one-server"), CHECKOUT.resolve("tools/one-server")));

    Run help = run(checkout, Map.of(), "./kabar backup --help");

    assertThat(help.output())
        .isEqualToIgnoringWhitespace(
            Kabar.commandLine(Map.of()).getSubcommands().get("backup").getUsageMessage(Ansi.OFF));
    assertThat(help.code()).isZero();
  }

  @Test
  void jarOfAnEarlierVersionLeavesTheClassPath() throws Exception {
    Path checkout = checkout("pulled");
    Path lib = Files.createDirectories(checkout.resolve("tools/fault-testing/target/lib"));
    Files.createFile(lib.resolveSibling("fault-testing.jar"));
    Path earlier = Files.createFile(lib.resolve("local-stack-1.9.0.jar"));
    Files.setLastModifiedTime(earlier, FileTime.fromMillis(0));
    Path current = Files.createFile(lib.resolve("local-stack-1.10.0.jar"));

    run(checkout, Map.of(), "./kabar --version");

    assertThat(earlier).doesNotExist();
    assertThat(current).exists();
  }

  @Test
  void folderMayHaveAnyNameInTheCLocale() throws Exception {
    Path checkout = checkout("Päckchen für 東京");
    takeBuilt(checkout);

    Run version = run(checkout, Map.of("LC_ALL", "C", "LANG", "C"), "./kabar --version");

    assertThat(version.output())
        .matches("kabar \\d+\\.\\d+\\.\\S+ \\(commit ([0-9a-f]{40}|unknown)\\)\n");
    assertThat(version.code()).isZero();
  }

  @Test
  void cloneMadeAsOnWindowsHasTheLineEndsThatScriptsNeed() throws Exception {
    assumeThat(run(CHECKOUT, Map.of(), "test -e .git && git rev-parse HEAD").code())
        .as("needs a Git repository: use `git clone` instead of a source archive")
        .isZero();
    Path clone = folder.resolve("clone");

    Run cloned =
        run(
            folder,
            Map.of("SOURCE", CHECKOUT.toString(), "CLONE", clone.toString()),
            "git -c advice.detachedHead=false clone -q --depth 1 -c core.autocrlf=true \"file://$SOURCE\""
                + " \"$CLONE\"");

    assertThat(cloned).isEqualTo(new Run(0, ""));
    assertThat(run(clone, Map.of(), "git ls-files --eol | grep -E 'w/(crlf|mixed)'").output())
        .isEmpty();
    assertThat(run(clone, Map.of(), "./kabar --help").code()).isZero();
  }

  /** What the script needs of a checkout, with a build that only prints that it was started. */
  private Path checkout(String name) throws IOException {
    Path checkout = Files.createDirectory(folder.resolve(name));
    Files.copy(
        CHECKOUT.resolve("kabar"), checkout.resolve("kabar"), StandardCopyOption.COPY_ATTRIBUTES);
    for (String file : List.of("tools/local-stack/build.sh", "docs/reference/cli.md")) {
      Files.createDirectories(checkout.resolve(file).getParent());
      Files.copy(CHECKOUT.resolve(file), checkout.resolve(file));
    }
    Path build = checkout.resolve("mvnw");
    Files.writeString(
        build,
        "#!/bin/sh\necho '[INFO] Building local-stack 0.3.0 [1/9]'\necho '[ERROR] %s'\nexit 1\n"
            .formatted(BUILD));
    assertThat(build.toFile().setExecutable(true)).isTrue();
    return checkout;
  }

  private void takeBuilt(Path checkout) throws IOException {
    Path built = CHECKOUT.resolve("tools/fault-testing/target");
    Path target = Files.createDirectories(checkout.resolve("tools/fault-testing/target"));
    Path jar = Files.copy(built.resolve("fault-testing.jar"), target.resolve("fault-testing.jar"));
    links.add(Files.createSymbolicLink(target.resolve("lib"), built.resolve("lib")));
    // An archive of classes that is as good as none; the script would make one for a later start.
    Path archive = target.resolve("kabar-%s.jsa".formatted(System.getProperty("java.version")));
    Files.setLastModifiedTime(
        Files.createFile(archive),
        FileTime.from(Files.getLastModifiedTime(jar).toInstant().plusSeconds(1)));
  }

  private static Run run(Path folder, Map<String, String> environment, String script)
      throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder(List.of("sh", "-c", script))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    shell.environment().putAll(environment);
    Process process = shell.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Run(process.waitFor(), output);
  }
}
