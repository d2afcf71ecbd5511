package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import id.kabar.testservers.MarkdownLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinksTest {

  @Test
  void everyLinkOfEveryPageHasATarget() throws IOException {
    // The links of the archive's README start at the archive's root, where InstallIT checks them.
    assertThat(MarkdownLinks.brokenIn(Script.CHECKOUT))
        .filteredOn(link -> !link.startsWith("release/src/archive/README.md: "))
        .isEmpty();
  }

  @Test
  void everyLinkThatAReleasePrintsHasATarget() throws IOException {
    List<String> links =
        Files.readAllLines(Path.of("src/test/resources/released/manual-links.txt"));

    assertThat(links).isNotEmpty();
    assertThat(MarkdownLinks.brokenAmong(links, Script.CHECKOUT)).isEmpty();
  }

  /** These messages of 0.12.0 name a page, and say in words what the reader finds there. */
  @ParameterizedTest
  @CsvSource({
    "guides/go-live.md,    3. Let Kabar read the table, A warning for MySQL and MariaDB",
    "guides/one-server.md, Reach a mail server,         Join its network",
    "guides/one-server.md, Where settings go,           secrets/orders-key",
    "guides/one-server.md, Add TLS,                     Caddyfile",
    "guides/one-server.md, Back up and restore,         cron line"
  })
  void sectionHasWhatAReleasedMessagePromises(String page, String heading, String text)
      throws IOException {
    String[] sections = Files.readString(Script.CHECKOUT.resolve("docs/" + page)).split("\n## ");

    assertThat(sections)
        .filteredOn(section -> section.startsWith(heading))
        .singleElement(STRING)
        .contains(text);
  }

  @Test
  void findsMissingFilesAndHeadings(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.md"), "# The `top`\n[1](#the-top) [2](a.md#end) [3](b.md)");

    assertThat(MarkdownLinks.brokenIn(folder)).containsExactly("a.md: a.md#end", "a.md: b.md");
    assertThat(MarkdownLinks.brokenAmong(List.of("a.md#the-top", "a.md#end", "b.md"), folder))
        .containsExactly("a.md#end", "b.md");
  }
}
