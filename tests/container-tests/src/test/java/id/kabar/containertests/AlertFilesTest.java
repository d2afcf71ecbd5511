package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prometheus takes the alert rules as they are in docs. */
class AlertFilesTest {

  private static final boolean PROMTOOL = Programs.isInstalled("promtool");

  @ParameterizedTest
  @ValueSource(strings = {"docs/outbox-alerts.yaml", "docs/notification-alerts.yaml"})
  void prometheusTakesTheRules(String file) {
    Checkout.assume(PROMTOOL, "there is no promtool, so %s was not checked".formatted(file));
    assertThat(Checkout.run("promtool", "check", "rules", file)).contains("SUCCESS");
  }

  @Test
  void alertsOfTheEmailsFireWhenSomebodyIsNeeded() {
    Checkout.assume(PROMTOOL, "there is no promtool, so no alert was tried");
    String test = "tests/container-tests/src/test/resources/notification-alerts-test.yaml";
    assertThat(Checkout.run("promtool", "test", "rules", test)).contains("SUCCESS");
  }

  /** Only the paths of its container differ. */
  @Test
  void prometheusTakesItsConfiguration(@TempDir Path folder) throws IOException {
    Checkout.assume(PROMTOOL, "there is no promtool, so observe/prometheus.yaml was not checked");
    Path file = folder.resolve("prometheus.yaml");
    String docs = Checkout.ROOT.resolve("docs").toString();
    Files.writeString(
        file, Checkout.read("observe/prometheus.yaml").replace("/etc/prometheus", docs));

    assertThat(Checkout.run("promtool", "check", "config", file.toString()))
        .contains("SUCCESS")
        .contains("outbox-alerts.yaml");
  }
}
