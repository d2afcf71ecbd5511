package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.RELAY;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The dashboard shows what the services really measure. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class DashboardIT {

  private static final Pattern METRIC =
      Pattern.compile("\\b(orders|outbox|notification|http_server)_\\w+");

  @Test
  void everyMetricOfTheDashboardExists(Kabar kabar) throws IOException {
    Set<String> measured =
        Stream.of(ORDER_SERVICE, RELAY, NOTIFICATION)
            .flatMap(kabar::metrics)
            .map(line -> line.replaceAll("[ {].*", ""))
            .collect(toSet());
    JsonNode dashboard =
        JsonMapper.shared().readTree(Files.readString(Path.of("../../observe/grafana/kabar.json")));

    Set<String> shown =
        dashboard.findValuesAsString("expr").stream()
            .flatMap(expression -> METRIC.matcher(expression).results())
            .map(MatchResult::group)
            .collect(toSet());

    assertThat(shown).hasSizeGreaterThan(10).isSubsetOf(measured);
  }
}
