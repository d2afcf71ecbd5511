package id.kabar.operatorcli.emails;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ResourceLock(Resources.SYSTEM_OUT)
class TemplateExportTest {

  private static final Path BUILT_IN =
      Path.of("../../notification-service/src/main/resources/email");

  private static final Path RELEASED =
      Path.of("../../notification-service/src/test/resources/released");

  @TempDir Path data;

  @Test
  void exportsTheServicesTemplatesToTheWatchedFolderWhileNothingRuns() throws IOException {
    CommandRun run = exportOffline("");

    assertThat(run.output()).contains(watched().toString(), "changes need no restart");
    assertThat(filesIn(watched()))
        .contains("en/receipt/body.html", "partials/layout.html")
        .containsAll(filesIn(RELEASED.resolve("5c86e2f-templates")))
        .containsAll(filesIn(RELEASED.resolve("20ffe7b-templates")))
        .containsAll(filesIn(RELEASED.resolve("33e5667-templates")))
        .allSatisfy(
            name ->
                assertThat(watched().resolve(name))
                    .hasSameBinaryContentAs(BUILT_IN.resolve(sourceOf(name))))
        .map(TemplateExportTest::sourceOf)
        .hasSameElementsAs(
            filesIn(BUILT_IN).stream()
                .filter(name -> !name.matches("languages/(?!en|id).*"))
                .toList());
  }

  @Test
  void namesTheVariableIfTheStackWatchesNoFolder() {
    CommandRun run =
        CommandRun.kabar(
            Map.of("SPRING_CONFIG_IMPORT", "own.yaml"),
            "email",
            "export",
            data.toString(),
            "--file=en/receipt/subject.txt");

    assertThat(run.output())
        .contains("EMAIL_TEMPLATES=" + data)
        .doesNotContain("watches", "move them");
  }

  @ParameterizedTest
  @CsvSource({
    "--kind=Refund --language=id,   id/refund/body.html id/refund/body.txt id/refund/subject.txt",
    "--file=de/labels.properties,   de/labels.properties",
    "--file=en/receipt/subject.txt, en/receipt/subject.txt"
  })
  void exportsOnlyTheSelectedFiles(String options, String files) throws IOException {
    exportOffline(options);

    assertThat(filesIn(watched())).containsExactly(files.split(" ", -1));
  }

  @Test
  void listsTheTemplatesIfNoneMatches() {
    CommandRun run = exportOffline("--kind=recipt");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains("No built-in template matches", "en/receipt/body.txt");
    assertThat(watched()).doesNotExist();
  }

  @Test
  void selectedDeploymentMustRun() {
    assertThat(exportOffline("--on=compose").code()).isEqualTo(3);
    assertThat(watched()).doesNotExist();
  }

  @Test
  void exportKeepsTheShopsFiles() throws IOException {
    Path english = Files.createDirectories(data.resolve("own/en"));
    Files.writeString(english.resolve("body.txt"), "own");
    Files.writeString(english.resolve("labels.properties"), "own");
    try (var deployment =
        new FakeDeployment(
            """
            {"en/receipt/body.txt": "a", "en/refund/body.txt": "b", "en/labels.properties": "c"}
            """)) {
      CommandRun run = deployment.kabar("email", "export", english.getParent().toString());

      assertThat(english.resolve("refund/body.txt")).hasContent("b");
      assertThat(english.resolve("labels.properties")).hasContent("own");
      assertThat(english.resolve("receipt")).doesNotExist();
      assertThat(run.output())
          .contains(
              "Skipped en/labels.properties", "1 of 3", "EMAIL_TEMPLATES=" + english.getParent());
    }
  }

  private CommandRun exportOffline(String options) {
    return CommandRun.kabar(
        Map.of("EMAIL_TEMPLATES", watched().toString()),
        ("email export " + options).strip().split(" ", -1));
  }

  private static String sourceOf(String exported) {
    return exported.replaceFirst("^(..)/labels", "languages/$1").replaceFirst("^../", "kinds/");
  }

  private Path watched() {
    return data.resolve("templates");
  }

  private static List<String> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> folder.relativize(file).toString())
          .sorted()
          .toList();
    }
  }
}
