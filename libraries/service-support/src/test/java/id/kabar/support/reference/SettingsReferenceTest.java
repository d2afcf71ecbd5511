package id.kabar.support.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.support.configuration.SettingRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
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
    assertThat(file)
        .as("Stale; run %s", REGENERATE)
        .usingCharset(UTF_8)
        .hasContent(page.markdown());
  }

  @Test
  void everyOldNameHasADocumentedSuccessor() throws IOException {
    var pages = new StringBuilder();
    for (String service : List.of("order-service", "outbox-relay", "notification-service")) {
      pages.append(Files.readString(ROOT.resolve("docs/reference/settings-" + service + ".md")));
    }

    assertThat(SettingRules.successors())
        .hasSize(4)
        .allSatisfy(
            (old, successor) ->
                assertThat(pages)
                    .contains("| `" + successor + "`")
                    .doesNotContain("`" + old + "`"));
  }
}
