package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.MarkdownLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinksTest {

  @Test
  void everyLinkOfEveryPageHasATarget() throws IOException {
    // The links of the archive's README start at the archive's root, where InstallIT checks them.
    assertThat(MarkdownLinks.brokenIn(Script.CHECKOUT))
        .filteredOn(link -> !link.startsWith("release/src/archive/README.md: "))
        .isEmpty();
  }

  @Test
  void findsMissingFilesAndHeadings(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.md"), "# The `top`\n[1](#the-top) [2](a.md#end) [3](b.md)");

    assertThat(MarkdownLinks.brokenIn(folder)).containsExactly("a.md: a.md#end", "a.md: b.md");
  }
}
