package id.kabar.localstack.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Ports;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Health;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Compose and kind, with shell scripts in place of docker and kubectl. */
@Isolated // it prints warnings, and other tests capture the output
class LocalDeploymentTest {

  private static final String COMPOSE =
      """
      case "$*" in 'compose port outbox-relay 9081') echo 127.0.0.1:32768; exit ;; esac
      cat <<'JSON'
      {"services": {
        "order-service": {"ports": [
          {"host_ip": "127.0.0.1", "target": 8080, "published": "18080"},
          {"host_ip": "127.0.0.1", "target": 9080, "published": "19080"}]},
        "email-stub": {"ports": [{"target": 8089, "published": "18089"}]},
        "outbox-relay": {"ports": [{"host_ip": "127.0.0.1", "target": 9081}]},
        "notification-service": {
          "environment": {"OPERATOR_PASSWORD": "$$ecret"},
          "ports": [{"target": 9082, "published": "19082"}]},
        "orders-db": {
          "environment": {"POSTGRES_PASSWORD": "master", "ORDER_SERVICE_PASSWORD": "of orders"},
          "ports": [{"target": 5432, "published": "15432"}]},
        "notifications-db": {"ports": [{"target": 5432, "published": "15433"}]},
        "shop-db": {"ports": [{"target": 5432, "published": "15434"}]},
        "kafka": {"ports": [{"target": 29092, "published": "19092"}]}
      }}
      JSON
      """;

  /** Forwards as kubectl does: prints the port, and then runs until it is ended. */
  private static final String KUBECTL =
      """
      echo "$@" >>calls
      case "$*" in
        *port-forward*) ports=${*##* }; echo "Forwarding from 127.0.0.1:${ports%:*} -> ${ports#*:}" ;;
        *'set env deployment/notification-service --list --resolve')
          echo '# Deployment notification-service, container notification-service'
          echo 'EMAIL_URL=http://email-stub:8089'
          echo 'OPERATOR_PASSWORD=operator=of kind'; exit ;;
        *'set env statefulset/orders-db --list --resolve') echo POSTGRES_PASSWORD=superuser-of-kind; exit ;;
        *'get deployment/notification-service'*) echo deployment.apps/notification-service; exit ;;
      esac
      echo $$ >>forwards
      exec sleep 600
      """;

  @TempDir private Path folder;

  @Test
  void addressesAndPasswordsAreThoseThatComposeUses() {
    LocalDeployment deployment = new ComposeDeployment(fakeTool(COMPOSE));

    assertThat(deployment.url(Service.ORDER_SERVICE))
        .isEqualTo(URI.create("http://localhost:18080"));
    assertThat(deployment.url(Service.NOTIFICATION_SERVICE))
        .isEqualTo(URI.create("http://localhost:19082"));
    assertThat(
            deployment.url(Service.OUTBOX_RELAY)) // each of them has a port that Docker has chosen
        .isEqualTo(URI.create("http://127.0.0.1:32768"));
    assertThat(deployment.operatorPassword()).isEqualTo("$ecret");
    assertThat(deployment.password("orders", "order_service")).isEqualTo("of orders");
    assertThat(deployment.jdbcUrl("shop")).isEqualTo("jdbc:postgresql://localhost:15434/shop");
    assertThat(deployment.endpoints())
        .isEqualTo(
            new Endpoints(
                "jdbc:postgresql://localhost:15432/orders",
                "jdbc:postgresql://localhost:15433/notifications",
                "postgres",
                "master",
                "localhost:19092",
                "http://localhost:18089"));
  }

  @Test
  void containerOnTheComposeNetworksUsesServiceNames() {
    LocalDeployment deployment =
        LocalDeployment.onComposeNetworks(fakeTool(COMPOSE).run("compose", "config"));

    assertThat(deployment.url(Service.OUTBOX_RELAY)).hasToString("http://outbox-relay:9081");
    assertThat(deployment.endpoints())
        .isEqualTo(
            new Endpoints(
                "jdbc:postgresql://orders-db:5432/orders",
                "jdbc:postgresql://notifications-db:5432/notifications",
                "postgres",
                "master",
                "kafka:9092",
                "http://email-stub:8089"));
  }

  @Test
  void composeListsTheHealthOfEachServicesContainers() {
    String ps =
        """
        [ "$2" != ps ] || exec echo 'k-kafka-1,kafka,running,starting
        k-cli-run-1f,cli,running,
        k-email-stub-1,email-stub,exited,
        k-outbox-relay-1,outbox-relay,paused,unhealthy
        k-outbox-relay-2,outbox-relay,running,healthy'
        """;

    assertThat(new ComposeDeployment(fakeTool(ps + COMPOSE)).containers())
        .startsWith(
            new Container("k-email-stub-1", "email-stub", Health.DOWN),
            new Container("k-kafka-1", "kafka", Health.NOT_READY),
            new Container("k-outbox-relay-1", "outbox-relay", Health.FROZEN),
            new Container("k-outbox-relay-2", "outbox-relay", Health.UP))
        .contains(new Container("orders-db", "orders-db", Health.DOWN));
  }

  /**
   * With --all or --status, Compose also inspects one-off containers, unless services are named.
   */
  @Test
  void composeIsFoundWhileTheContainerOfAnotherCommandIsRemoved() {
    String ps =
        """
        case "$*" in
          *' ps '*' kafka'*) exec echo k-kafka-1,kafka,running,healthy ;;
          *' ps '*--all* | *' ps '*--status*) echo 'No such container: 8aa0' >&2; exit 1 ;;
          *' ps '*) exec echo 5c1f ;;
        esac
        """;
    var deployment = new ComposeDeployment(fakeTool(ps + COMPOSE));

    assertThat(deployment.runs()).isTrue();
    assertThat(deployment.containers()).contains(new Container("k-kafka-1", "kafka", Health.UP));
  }

  @Test
  void clusterListsItsPodsAndTheWorkloadsWithoutAny() {
    String kubectl =
        """
        object() {
          printf '{"metadata": {"name": "%s", "labels": {"app.kubernetes.io/name": "%s"}},' "$1" "${1%-*}"
          printf '"status": {"containerStatuses": [{"ready": %s, "state": {"%s": {}}}]}}' "${2:-false}" "$3"
        }
        case $6 in
          pod) items="$(object relay-a true running),$(object relay-b false running),$(object relay-c false waiting)" ;;
          deployment,statefulset) items="$(object relay),$(object kafka)" ;;
        esac
        printf '{"items": [%s]}' "$items"
        """;

    assertThat(new KindDeployment(fakeTool(kubectl)).containers())
        .containsExactly(
            new Container("kafka", "kafka", Health.DOWN),
            new Container("relay-a", "relay", Health.UP),
            new Container("relay-b", "relay", Health.NOT_READY),
            new Container("relay-c", "relay", Health.DOWN));
  }

  @Test
  void portThatComposeDoesNotPublishIsNamed() {
    LocalDeployment deployment = new ComposeDeployment(fakeTool(COMPOSE.replace("29092", "9092")));

    assertThatThrownBy(deployment::endpoints)
        .isInstanceOf(ServerFailed.class)
        .hasMessageContaining("port 29092 of kafka");
  }

  @Test
  void databasesAndBrokerOfAClusterAreForwardedUntilClosed() throws IOException {
    int kafka = Ports.free(); // a running Compose deployment has the usual one
    LocalDeployment deployment = new KindDeployment(fakeTool(KUBECTL), kafka);

    Endpoints endpoints = deployment.endpoints();
    String port = endpoints.orders().replaceAll("\\D", "");
    assertThat(endpoints.orders()).isEqualTo("jdbc:postgresql://localhost:" + port + "/orders");
    assertThat(endpoints.kafka()).isEqualTo("localhost:" + kafka);
    assertThat(endpoints.password()).isEqualTo("superuser-of-kind");
    assertThat(deployment.operatorPassword()).isEqualTo("operator=of kind");
    assertThat(folder.resolve("calls"))
        .content()
        .contains(
            "--context kind-kabar --namespace kabar-demo port-forward --address=127.0.0.1"
                + " statefulset/orders-db "
                + port
                + ":5432");
    await("three forwards run").atMost(Duration.ofMinutes(1)).until(() -> forwards().count() == 3);
    assertThat(forwards()).allMatch(ProcessHandle::isAlive);

    deployment.close();
    await("the forwards end")
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(forwards()).noneMatch(ProcessHandle::isAlive));
  }

  @Test
  void clusterForwardsOnlyTheServersThatAreRequested() throws IOException {
    try (LocalDeployment deployment = new KindDeployment(fakeTool(KUBECTL), Ports.free())) {
      deployment.kafka();
      assertThat(deployment.jdbcUrl("shop")).endsWith("/shop");
    }

    assertThat(Files.readAllLines(folder.resolve("calls")))
        .satisfiesExactly(
            call -> assertThat(call).contains("statefulset/kafka"),
            call -> assertThat(call).contains("statefulset/shop-db"));
  }

  @Test
  void unexpectedOutputOfKubectlIsReported() {
    assertThatThrownBy(new KindDeployment(fakeTool("exit 0"))::operatorPassword)
        .isInstanceOf(ServerFailed.class)
        .hasMessageContaining("deployment/notification-service has no OPERATOR_PASSWORD");
    LocalDeployment withoutPods =
        new KindDeployment(fakeTool("echo 'error: pods not found' >&2; exit 1"));
    assertThatThrownBy(() -> withoutPods.url(Service.NOTIFICATION_SERVICE))
        .isInstanceOf(ServerFailed.class)
        .hasMessageContaining("error: pods not found");
  }

  @Test
  void deploymentRunsIfItsToolPrintsSomething() {
    for (Function<Tool, LocalDeployment> deployment :
        List.<Function<Tool, LocalDeployment>>of(ComposeDeployment::new, KindDeployment::new)) {
      assertThat(deployment.apply(fakeTool("echo 0123456789ab")).runs()).isTrue();
      assertThat(deployment.apply(fakeTool(":")).runs()).isFalse();
      assertThat(deployment.apply(fakeTool("echo no engine >&2; exit 1")).runs()).isFalse();
      assertThat(deployment.apply(new Tool(folder, List.of("no-such-program"))).runs()).isFalse();
    }
  }

  private Tool fakeTool(String script) {
    return new Tool(folder, List.of("sh", "-c", "cd '%s'\n%s".formatted(folder, script), "tool"));
  }

  private Stream<ProcessHandle> forwards() throws IOException {
    return Files.readAllLines(folder.resolve("forwards")).stream()
        .map(Long::valueOf)
        .flatMap(pid -> ProcessHandle.of(pid).stream());
  }
}
