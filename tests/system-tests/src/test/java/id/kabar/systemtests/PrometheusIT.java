package id.kabar.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real Prometheus scrapes every service, and every dashboard query returns data. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class PrometheusIT {

  private static Path program;

  @BeforeAll
  static void findPrometheus() {
    program = ExternalProgram.require("prometheus");
  }

  @Test
  void everyDashboardQueryReturnsData(Kabar kabar, @TempDir Path folder) throws IOException {
    List<String> queries =
        JsonMapper.shared()
            .readTree(Script.CHECKOUT.resolve("observe/grafana/kabar.json"))
            .findValuesAsString("expr");
    assertThat(queries).hasSizeGreaterThan(10);
    kabar.awaitEmail(kabar.eventOf(kabar.shop().buy())); // traced requests would add exemplars

    try (ServerProcess prometheus = start(kabar, folder)) {
      ServiceClient api = ServiceClient.of(URI.create("http://127.0.0.1:" + prometheus.port()));

      Kabar.patiently("three healthy targets")
          .until(() -> query(api, "up == 1"), up -> up.size() == 3);
      for (String query : queries) {
        Kabar.patiently("data for " + query).until(() -> !query(api, query).isEmpty());
      }
    }
  }

  private static JsonNode query(ServiceClient api, String query) {
    return api.get("/api/v1/query?query=" + URLEncoder.encode(query, UTF_8))
        .requiredAt("/data/result");
  }

  private static ServerProcess start(Kabar kabar, Path folder) throws IOException {
    var configuration = new StringBuilder("global: {scrape_interval: 2s}\nscrape_configs:\n");
    for (String service : List.of(Kabar.ORDER_SERVICE, Kabar.RELAY, Kabar.NOTIFICATION)) {
      configuration.append(
          """
          - job_name: %s
            metrics_path: /actuator/prometheus
            static_configs: [{targets: ["127.0.0.1:%s"]}]
          """
              .formatted(service, kabar.stack().management(service).getPort()));
    }
    int port = Ports.free();
    List<String> command =
        List.of(
            program.toString(),
            "--config.file=" + Files.writeString(folder.resolve("prometheus.yaml"), configuration),
            "--storage.tsdb.path=" + folder.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port);
    ServerProcess server =
        ServerProcess.of(
            "prometheus",
            List.of(port),
            folder.resolve("log"),
            command,
            Map.of(),
            "Server is ready");
    server.start();
    return server;
  }
}
