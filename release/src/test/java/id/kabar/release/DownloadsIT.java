package id.kabar.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that .ci/release publishes. That script verifies their checksums. */
@Tag("slow")
class DownloadsIT {

  private static final Path BUILT = Path.of(System.getProperty("ARCHIVE")).getParent();
  private static final String VERSION = System.getProperty("VERSION");
  private static final String CHECKSUMS = "kabar-" + VERSION + ".sha256";
  private static final String STARTER = "kabar-spring-boot-starter-" + VERSION;

  @Test
  void checksumsListTheArchivesAndThePackages() throws IOException {
    assertThat(Files.readAllLines(BUILT.resolve(CHECKSUMS)))
        .map(line -> line.replaceFirst("^[0-9a-f]{64}  ", "").replace(VERSION, "VERSION"))
        .containsExactlyInAnyOrder(
            "kabar-VERSION.tar.gz",
            "kabar-VERSION.zip",
            "kabar-VERSION.cdx.json",
            "kabar-emails.zip",
            "kabar-mailer-VERSION.zip",
            "kabar_mail-VERSION-py3-none-any.whl",
            "kabar-spring-boot-starter-VERSION.jar",
            "kabar-spring-boot-starter-VERSION-sources.jar",
            "kabar-spring-boot-starter-VERSION-javadoc.jar");
  }

  @ParameterizedTest
  @CsvSource({
    "docs/guides/run-kabar.md, kabar-VERSION.sha256",
    "docs/guides/go-live.md, kabar-VERSION.tar.gz",
    "integrations/django/README.md, kabar_mail-VERSION-py3-none-any.whl",
    "integrations/php/README.md, kabar-mailer-VERSION.zip",
    "integrations/spring/README.md, kabar-spring-boot-starter-VERSION.jar",
    "integrations/woocommerce/README.md, kabar-emails.zip"
  })
  void guideNamesAFileOfThisRelease(String page, String pattern) {
    String file = pattern.replace("VERSION", VERSION);

    assertThat(Path.of("..", page)).content().contains(file);
    assertThat(BUILT.resolve(file)).isNotEmptyFile();
  }

  @Test
  void starterHasItsSourcesAndJavadoc() throws IOException {
    assertThat(read(STARTER + "-sources.jar", "id/kabar/spring/EmailLabeler.java"))
        .contains("interface EmailLabeler");
    assertThat(read(STARTER + "-javadoc.jar", "id/kabar/spring/EmailLabeler.html"))
        .contains("Interface EmailLabeler");
  }

  @Test
  void starterNamesItsRepositoryOnlyIfTheBuildKnowsIt() throws IOException {
    String pom =
        read(STARTER + ".jar", "META-INF/maven/id.kabar/kabar-spring-boot-starter/pom.xml");
    String repository = System.getenv("GITHUB_REPOSITORY");

    assertThat(pom)
        .contains("<name>Kabar Spring Boot Starter<", "<description>", "<name>Apache-2.0<")
        .doesNotContain("spring-projects", "spring.io", "file:");
    if (repository == null) {
      assertThat(pom).doesNotContain("<scm").containsOnlyOnce("<url"); // that of the license
    } else {
      String address = System.getenv("GITHUB_SERVER_URL") + "/" + repository;
      assertThat(pom).contains("<url>" + address + "<", "<connection>scm:git:" + address + ".git<");
    }
  }

  /** Otherwise WordPress offers any plugin of wordpress.org with the same slug as an update. */
  @Test
  void pluginTakesNoUpdatesFromTheDirectory() throws IOException {
    assertThat(read("kabar-emails.zip", "kabar-emails/kabar-emails.php"))
        .contains("\n * Update URI: false\n");
  }

  private static String read(String archive, String entry) throws IOException {
    try (var files = FileSystems.newFileSystem(BUILT.resolve(archive))) {
      return Files.readString(files.getPath(entry));
    }
  }
}
