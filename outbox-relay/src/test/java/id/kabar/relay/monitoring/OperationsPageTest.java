package id.kabar.relay.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.relay.outbox.OutboxSql;
import id.kabar.relay.publish.RelayMetrics;
import id.kabar.relay.wakeup.WakeUpListener;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The alert rules and the operator's page name what the relay measures and needs, and no more. */
class OperationsPageTest {

  private static final Path DOCS = Path.of("../docs");

  private final List<JsonNode> rules =
      JsonMapper.shared()
          .valueToTree(new Yaml().load(read("outbox-alerts.yaml")))
          .at("/groups/0/rules")
          .valueStream()
          .toList();

  @Test
  void everyMetricThatARuleNamesExists() {
    List<String> exported =
        exported()
            .scrape()
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.replaceAll("[ {].*", ""))
            .toList();

    assertThat(rules)
        .hasSizeGreaterThan(8)
        .allSatisfy(
            rule ->
                assertThat(all("(outbox_[a-z_]+)", rule.get("expr").asString()))
                    .isNotEmpty()
                    .isSubsetOf(exported));
  }

  @Test
  void everyRuleIsExplainedAndEveryMetricOfThePageExists() {
    assertThat(rules)
        .allSatisfy(
            rule ->
                assertThat(read("operations/alerts.md"))
                    .contains("### " + rule.get("alert").asString()));
    assertThat(
            all("`(outbox_[a-z_]+)", read("reference/metrics.md").split("## outbox-relay", 2)[1]))
        .hasSizeGreaterThan(12)
        .isSubsetOf(all("# TYPE (\\w+)", exported().scrape()));
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(name -> name.group(1))
        .distinct()
        .toList();
  }

  private static PrometheusMeterRegistry exported() {
    PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new RelayMetrics(meters, System::nanoTime).claimed(1, Duration.ofMillis(1));
    new OutboxGauges(mock(OutboxMonitor.class), mock(WakeUpListener.class)).bindTo(meters);
    new RelayDiagnostics().taskDiagnostic(new PeriodicTasks(System::nanoTime), meters);
    return meters;
  }

  /** An unquoted comma in a summary makes two fields of it. */
  @Test
  void everyRuleHasTheFieldsOfARuleAndTextsInThem() {
    assertThat(rules)
        .allSatisfy(
            rule -> {
              assertThat(rule.propertyNames())
                  .isSubsetOf("alert", "expr", "for", "keep_firing_for", "labels", "annotations");
              assertThat(rule.get("labels").propertyNames()).containsExactly("severity");
              assertThat(rule.at("/labels/severity").isString()).isTrue();
              assertThat(rule.get("annotations").propertyNames()).containsExactly("summary");
              assertThat(rule.at("/annotations/summary").isString()).isTrue();
            });
  }

  /** Behind a proxy that pools transactions, a role must have what a relay sets for its session. */
  @Test
  void everySettingOfASessionIsNamed() {
    assertThat(
            all("set_config\\('(\\w+)'", OutboxSql.load(OutboxSql.class, "configure_session.sql")))
        .hasSizeGreaterThan(5)
        .allSatisfy(name -> assertThat(read("operations/outbox.md")).contains(name + " = "));
  }

  private static String read(String file) {
    try {
      return Files.readString(DOCS.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
