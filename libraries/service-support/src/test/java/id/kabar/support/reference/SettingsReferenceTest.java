package id.kabar.support.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps docs/reference/settings-*.md equal to what the code declares. */
class SettingsReferenceTest {

  private static final Path ROOT = Path.of("../..");
  private static final String REGENERATE =
      "./mvnw test -pl :service-support -am -Dtest=SettingsReferenceTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dkabar.regenerate=true";

  @ParameterizedTest
  @ValueSource(strings = {"order-service", "outbox-relay", "notification-service"})
  void theReferenceIsCompleteAndCurrent(String service) throws IOException {
    var page = new SettingsPage(ROOT, service);
    Path file = ROOT.resolve("docs/reference/settings-" + service + ".md");
    if (Boolean.getBoolean("kabar.regenerate")) {
      Files.writeString(file, page.markdown());
    }

    assertThat(page.settings())
        .filteredOn(setting -> setting.meaning().isEmpty())
        .as("settings without a @param tag")
        .isEmpty();
    assertThat(page.settings())
        .extracting(Setting::name)
        .as("the records bind each documented name, and no alias")
        .containsAll(page.aliases().keySet())
        .doesNotContainAnyElementsOf(page.aliases().values());
    assertThat(file)
        .as("Stale; run %s", REGENERATE)
        .usingCharset(UTF_8)
        .hasContent(page.markdown());
  }
}
