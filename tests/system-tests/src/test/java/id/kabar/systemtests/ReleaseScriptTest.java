package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** .ci/release in a small checkout, with a gh that only records its arguments. */
@Tag("slow")
class ReleaseScriptTest {

  private static final String BUILT_CHECKOUT =
      """
      tar c .ci/release | tar x -C "$1"
      cd "$1"
      unset GITHUB_REPOSITORY
      echo '<revision>1.2.0</revision>' >pom.xml
      printf '## 1.2.01\\n\\n- Newer\\n\\n## 1.2.0\\n\\n- A [page](docs/a.md#b) and a [site](https://shop.example)\\n\\n## 1.1.0\\n\\n- Older\\n' >CHANGELOG.md
      mkdir -p bin release/target
      printf '#!/bin/sh\\necho "$*" >uploaded\\n' >bin/gh
      chmod +x bin/gh
      PATH=$PWD/bin:$PATH
      (cd release/target && touch a.zip b.whl unlisted.jar && sha256sum a.zip b.whl >kabar-1.2.0.sha256)
      """;

  @TempDir private Path folder;

  @Test
  void publishesExactlyTheFilesThatHaveAChecksum() throws Exception {
    Run run = shell(".ci/release publish v1.2.0");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(built("uploaded"))
        .hasContent(
            "release create v1.2.0 --verify-tag --title Kabar 1.2.0 --notes-file notes.md kabar-1.2.0.sha256 a.zip b.whl");
  }

  @ParameterizedTest
  @CsvSource({
    "'', page",
    "GITHUB_SERVER_URL=https://git.example GITHUB_REPOSITORY=o/r, [page](https://git.example/o/r/blob/v1.2.0/docs/a.md#b)"
  })
  void notesDescribeThisVersionAndLinkOnlyToAKnownRepository(String variables, String link)
      throws Exception {
    Run run = shell(variables + " .ci/release prepare");

    assertThat(run.code()).as(run.output()).isZero();
    assertThat(built("notes.md"))
        .content()
        .startsWith("- A " + link + " and a [site](https://shop.example)\n")
        .doesNotContain("Newer", "Older");
    assertThat(built("uploaded")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "true, v1.2.1, Use the tag v1.2.0",
    "true, 1.2.0, Use the tag v1.2.0",
    "true, '', Usage:",
    "echo \"## 1.2.0\" >CHANGELOG.md, v1.2.0, CHANGELOG.md does not describe 1.2.0",
    "rm release/target/*.sha256, v1.2.0, ./mvnw package -Prelease",
    "rm release/target/b.whl, v1.2.0, do not match their checksums",
    "echo changed >release/target/a.zip, v1.2.0, do not match their checksums"
  })
  void mistakePreventsTheUpload(String mistake, String tag, String message) throws Exception {
    Run run = shell(mistake + "; .ci/release publish " + tag);

    assertThat(run.code()).isNotZero();
    assertThat(run.output()).contains(message);
    assertThat(built("uploaded")).doesNotExist();
  }

  private Path built(String file) {
    return folder.resolve("release/target", file);
  }

  private Run shell(String script) throws Exception {
    return Script.run(
        Map.of(), List.of("sh", "-ec", BUILT_CHECKOUT + script, "sh", folder.toString()));
  }
}
