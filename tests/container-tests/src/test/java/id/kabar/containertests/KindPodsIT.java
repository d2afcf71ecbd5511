package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.ShopDatabase.Row;
import id.kabar.testservers.OnlyInProof;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The pods of the kind overlay start, are found healthy by their own probes, and do their work. */
@Order(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@OnlyInProof(
    name = "containers",
    coveredBy = {"ManifestWiringTest", "ComposeIT"})
class KindPodsIT {

  private static final List<String> IN_ORDER =
      List.of(
          "orders-db",
          "notifications-db",
          "shop-db",
          "kafka",
          "email-stub",
          "order-service",
          "outbox-relay",
          "notification-service");

  private final Pods pods = new Pods();

  @BeforeAll
  void start(@TempDir Path folder) {
    Docker.assumeItAnswers();
    Manifests kind = Manifests.rendered(Manifests.KIND);
    Docker.buildImages();
    assertThat(kind.workloads())
        .extracting(Workload::name)
        .containsExactlyInAnyOrderElementsOf(IN_ORDER);
    pods.createNetwork();
    IN_ORDER.forEach(name -> pods.start(kind.workload(name), folder));
  }

  @AfterAll
  void remove() {
    pods.close();
  }

  @Test
  void everyProbeIsPassed() {
    for (String name : IN_ORDER) {
      pods.awaitHealthy(name);
    }
  }

  @Test
  void anOrderPaidInTheClusterIsMailed() {
    IN_ORDER.forEach(pods::awaitHealthy);
    String id = new Shop(pods.client("order-service", 8080)).buy();
    await("the email about order " + id)
        .atMost(Duration.ofMinutes(3))
        .until(() -> pods.client("email-stub", 8089).get("/__admin/inbox").toString().contains(id));
  }

  @Test
  void paymentInTheSampleShopsOutboxIsMailed() {
    IN_ORDER.forEach(pods::awaitHealthy);
    String url =
        "jdbc:postgresql://localhost:%s/shop"
            .formatted(Docker.publishedPort(pods.pod("shop-db").name(), 5432));

    new ShopDatabase(url, "postgres")
        .commit(
            Row.of(
                "payment",
                Map.of(
                    "orderNumber",
                    "ROW-1",
                    "customerEmail",
                    "row@example.com",
                    "totalAmount",
                    150_000)));

    await("the receipt")
        .atMost(Duration.ofMinutes(3))
        .until(
            () ->
                pods.client("email-stub", 8089)
                        .get("/__admin/inbox?address=row@example.com")
                        .required("accepted")
                        .asInt()
                    == 1);
  }

  @Test
  void metricsThatScaleReplicasExist() {
    IN_ORDER.forEach(pods::awaitHealthy);
    new Shop(pods.client("order-service", 8080)).buy();
    for (JsonNode scaler : Manifests.productionWithKeda().ofKind("ScaledObject")) {
      String service = Manifests.nameOf(scaler);
      int port = Settings.of(service).managementPort();
      String query = scaler.at("/spec/triggers/0/metadata/query").asString();
      MatchResult metric =
          Pattern.compile("\\((\\w+)(?:\\{(.+)})?\\)")
              .matcher(query)
              .results()
              .findFirst()
              .orElseThrow();
      String label = metric.group(2) == null ? "" : metric.group(2);
      await(query)
          .atMost(Duration.ofMinutes(3)) // Kafka's own metrics are looked for once a minute
          .until(
              () ->
                  pods.client(service, port)
                      .call("GET", "/actuator/prometheus", null)
                      .text()
                      .lines()
                      .anyMatch(line -> line.startsWith(metric.group(1)) && line.contains(label)));
    }
  }
}
