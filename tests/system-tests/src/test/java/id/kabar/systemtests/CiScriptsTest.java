package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts that run the checks, as far as they can be tried without running those. */
@Tag("slow")
class CiScriptsTest {

  /** Copies the scripts as a source archive has them, and replaces Maven by one that fails. */
  private static final String IN_AN_ARCHIVE =
      """
      tar c .ci kabar tools/developer-cli/build.sh | tar x -C "$1"
      cd "$1"
      printf '#!/bin/sh\\nexit 1\\n' >mvnw
      chmod +x mvnw
      """;

  @TempDir private Path folder;

  @Test
  void unknownStageIsRejectedBeforeAnyStageRuns() throws Exception {
    Run run = shell(IN_AN_ARCHIVE + ".ci/run quick contianers");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output())
        .contains("Unknown stage 'contianers'", "containers")
        .doesNotContain("===");
  }

  @Test
  void sourceArchiveSkipsTheRollingUpgrade() throws Exception {
    Run run = shell(IN_AN_ARCHIVE + ".ci/run upgrade");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(run.output())
        .contains("git fetch --unshallow")
        .endsWith("0 passed, 0 failed, 1 skipped\n");
  }

  @Test
  void proofOfOneServerFirstBuildsTheImages() throws Exception {
    Run run =
        shell(
            IN_AN_ARCHIVE
                + """
                mkdir bin
                printf '#!/bin/sh\\necho "${0##*/} $*"\\n' | tee bin/docker .ci/install-tools >kabar
                chmod +x bin/docker
                KABAR_CI_TOOLS=$PWD OFFLINE_IMAGES=none .ci/run prove:one-server
                """);

    assertThat(run.output()).containsSubsequence("docker compose build", "kabar prove one-server");
  }

  @Test
  void failedStageEndsTheRun() throws Exception {
    Run run = shell(IN_AN_ARCHIVE + ".ci/run quick upgrade");

    assertThat(run.code()).isOne();
    assertThat(run.output())
        .contains("upgrade (not run)")
        .endsWith("0 passed, 1 failed, 0 skipped\n");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void lintFailsIfEitherOfItsConcurrentPartsFails(String linters, String maven) throws Exception {
    assertThat(lint(linters, maven).output()).endsWith("0 passed, 1 failed, 0 skipped\n");
  }

  @Test
  void lintedClassesReplaceThoseOfAnEarlierBuild() throws Exception {
    Path target = folder.resolve("tools/shop/target");
    Files.createFile(Files.createDirectories(target.resolve("classes")).resolve("Old.class"));
    Files.createFile(Files.createDirectories(target.resolve("lint/classes")).resolve("New.class"));

    assertThat(lint("true", "true").code()).isZero();

    assertThat(target.resolve("classes").toFile().list()).containsExactly("New.class");
  }

  private Run lint(String linters, String maven) throws Exception {
    return shell(
        IN_AN_ARCHIVE
            + "echo true >.ci/install-tools; echo %s >.ci/lint; echo %s >mvnw; .ci/run lint"
                .formatted(linters, maven));
  }

  @Test
  void slowIsTwoStagesWithTheirCpuSeconds() throws Exception {
    Run run = shell(IN_AN_ARCHIVE + "echo true >.ci/install-tools; .ci/run slow");

    assertThat(run.output())
        .containsPattern(
            ":\\d\\d +%s  services\n +- +-  system \\(not run\\)"
                .formatted(OS.LINUX.isCurrentOs() ? "\\d+" : "-"));
  }

  /** Lint fails here, so no later stage installs anything. */
  @ParameterizedTest
  @CsvSource({"lint quick, false", "lint slow, true", "lint quick system, true"})
  void lintInstallsTheToolsOfLaterStages(String stages, boolean installs) throws Exception {
    Run run =
        shell(
            IN_AN_ARCHIVE
                + "echo 'echo installs ${2:-all}' >.ci/install-tools; echo true >.ci/lint; .ci/run "
                + stages);

    assertThat(run.output().contains("installs all")).as(run.output()).isEqualTo(installs);
  }

  @Test
  void summaryListsTheTwentySlowestClasses() throws Exception {
    Run run =
        shell(
            """
            tar c tests/test-servers/src/main/java/id/kabar/testservers/TestReports.java | tar x -C "$1"
            %s
            cat >mvnw <<'END'
            #!/bin/sh
            mkdir -p shop/target/failsafe-reports
            for n in $(seq 21); do
              printf '<testsuite version="3" name="a.C%%s" time="%%s.5"><testcase classname="a.C%%s" name="t"/></testsuite>\\n' \\
                $n $((n * 7)) $n >shop/target/failsafe-reports/TEST-a.C$n.xml
            done
            END
            .ci/run quick
            """
                .formatted(IN_AN_ARCHIVE));

    assertThat(run.output()).endsWith("21 passed, 0 failed, 0 skipped\n");
    assertThat(run.output().lines().filter(line -> line.contains("a.C")))
        .hasSize(20)
        .startsWith("  2:27  quick        a.C21")
        .endsWith("  0:14  quick        a.C2");
  }

  @ParameterizedTest
  @CsvSource({
    "docker, micromamba is required to install mailpit",
    "all, apt-get is required to install postfix"
  })
  void installationNamesAMissingPrerequisite(String group, String message) throws Exception {
    Run run =
        shell(
            """
            for program in bash dirname mkdir; do ln -s "$(command -v $program)" "$1"; done
            PATH=$1 .ci/install-tools "$1/tools" %s
            """
                .formatted(group));

    assertThat(run.code()).isOne();
    assertThat(run.output()).contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ci.yml", "release.yml"})
  void workflowRunsEveryDefaultStage(String workflow) throws Exception {
    String stages = shell(".ci/run --help | sed -n 's/^Default stages: *//p'").output().strip();

    assertThat(stages).contains("services system").doesNotContain("proofs");
    assertThat(Script.CHECKOUT.resolve(".github/workflows", workflow))
        .content()
        .contains("stage: [" + stages.replace(" ", ", ") + "]");
  }

  /** With a mistyped name, a test would run nowhere. */
  @Test
  void everyProofThatATestNamesExists() throws Exception {
    String named =
        shell(
                """
                grep -rhzoP --include='*IT.java' --exclude-dir=target '@OnlyInProof\\(\\s*name = "\\K[^"]+' . | tr '\\0' '\\n'
                """)
            .output();

    assertThat(named.lines())
        .isNotEmpty()
        .isSubsetOf(shell("KABAR_BUILD=no .ci/list-proofs").output().lines().toList());
  }

  @Test
  void mavenRunsOnJdk25AlthoughJavaHomeNamesAnotherFolder() throws Exception {
    Run run = shell("PATH=\"$JAVA_HOME/bin:$PATH\" JAVA_HOME=$1 ./mvnw --version");

    assertThat(run.output()).contains("Java version: 25");
  }

  /** The quick tier omits these modules, and CI's slow stages run only tagged tests. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "integrations/spring",
        "tests/model",
        "tests/container-tests",
        "tools/outgrow",
        "tools/benchmarks"
      })
  void everyTestOfAnOptionalModuleIsTaggedSlow(String module) throws Exception {
    try (Stream<Path> files = Files.walk(Script.CHECKOUT.resolve(module, "src/test"))) {
      assertThat(files.filter(file -> file.toString().matches(".*(Test|IT)\\.java")))
          .isNotEmpty()
          .allSatisfy(test -> assertThat(test).content().contains("\n@Tag(\"slow\")"));
    }
  }

  private Run shell(String script) throws Exception {
    return Script.run(
        Map.of("JAVA_HOME", System.getProperty("java.home")),
        List.of("sh", "-ec", script, "sh", folder.toString()));
  }
}
