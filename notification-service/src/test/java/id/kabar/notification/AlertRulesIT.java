package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Every metric that the alert rules and the manual name is there, and every rule is explained. */
class AlertRulesIT extends RunningService {

  private static final Path DOCS = Path.of("../docs");
  private static final Pattern METRIC = Pattern.compile("notification_[a-z_]+");

  /** Of a service that has just started. */
  @Test
  void everyMetricThatARuleNamesIsThereAndEveryRuleIsExplained() throws IOException {
    Map<String, List<Map<String, List<Map<String, Object>>>>> file =
        new Yaml().load(Files.readString(DOCS.resolve("notification-alerts.yaml")));
    List<Map<String, Object>> rules = file.get("groups").getFirst().get("rules");
    String page = Files.readString(DOCS.resolve("operations/alerts.md"));
    assertThat(rules).hasSizeGreaterThan(5);
    for (Map<String, Object> rule : rules) {
      String name = rule.get("alert").toString();
      assertThat(metricsIn(rule.get("expr").toString())).as(name).isNotEmpty().isSubsetOf(told());
      assertThat(page).contains("### " + name);
    }
  }

  @Test
  void everyMetricThatTheManualNamesIsThereOnceEmailsWereSent() throws IOException {
    awaitSent(records().paid());
    List<String> named =
        metricsIn(
            Files.readString(DOCS.resolve("reference/metrics.md"))
                .replaceAll(".*appears with the first.*", ""));
    assertThat(named).hasSizeGreaterThan(10);
    assertThat(told()).contains("resilience4j_circuitbreaker_state");
    eventually().untilAsserted(() -> assertThat(told()).containsAll(named));
  }

  private static List<String> metricsIn(String text) {
    return METRIC.matcher(text).results().map(MatchResult::group).toList();
  }

  private List<String> told() {
    return operator()
        .call("GET", "/actuator/prometheus", null)
        .text()
        .lines()
        .map(line -> line.replaceAll("^# TYPE |[ {].*", ""))
        .toList();
  }
}
