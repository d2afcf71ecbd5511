package id.kabar.localstack.deployment;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.ExternalProvider;
import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Health;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.serviceclient.ServerFailed;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster of k8s/kind. Two ports of its node are this machine's (cluster.yaml); kubectl
 * forwards any other until {@link #close}.
 */
final class KindDeployment implements LocalDeployment {

  /** The port that the broker advertises, so the forward must use the same one. */
  private static final int KAFKA = 29092;

  private final Tool kubectl;
  private final int kafkaPort;
  private final List<ServerProcess> forwards = new ArrayList<>();

  KindDeployment(Tool kubectl) {
    this(kubectl, KAFKA);
  }

  KindDeployment(Tool kubectl, int kafkaPort) {
    this.kafkaPort = kafkaPort;
    this.kubectl = kubectl.with("--context", "kind-kabar", "--namespace", "kabar-demo");
  }

  @Override
  public Platform platform() {
    return Platform.KIND;
  }

  @Override
  public boolean runs() {
    return kubectl.prints(
        "--request-timeout=5s", "get", "deployment/notification-service", "--output=name");
  }

  @Override
  public List<Container> containers() {
    return Container.ofServices(
        objects("deployment,statefulset").map(KindDeployment::serviceOf).toList(),
        objects("pod")
            .map(
                pod ->
                    new Container(pod.at("/metadata/name").asString(), serviceOf(pod), health(pod)))
            .toList());
  }

  private Stream<JsonNode> objects(String kinds) {
    String list = kubectl.run("get", kinds, "--output=json");
    return JsonMapper.shared().readTree(list).required("items").valueStream();
  }

  private static String serviceOf(JsonNode object) {
    return object.at("/metadata/labels").path("app.kubernetes.io/name").asString("");
  }

  private static Health health(JsonNode pod) {
    JsonNode container = pod.at("/status/containerStatuses/0");
    if (!container.path("state").has("running")) {
      return Health.DOWN;
    }
    return container.path("ready").asBoolean(false) ? Health.UP : Health.NOT_READY;
  }

  @Override
  public URI url(Service service) {
    boolean published = service == Service.ORDER_SERVICE || service == Service.EMAIL_STUB;
    return URI.create(
        "http://localhost:"
            + (published
                ? service.port()
                : forward("deployment/" + service.label(), service.port())));
  }

  @Override
  public String operatorPassword() {
    return variable("deployment/notification-service", "OPERATOR_PASSWORD");
  }

  @Override
  public Endpoints endpoints() {
    return new Endpoints(
        jdbcUrl("orders"),
        jdbcUrl("notifications"),
        PostgresServer.SUPERUSER,
        password("orders"),
        "localhost:" + forward("statefulset/kafka", kafkaPort),
        url(Service.EMAIL_STUB).toString());
  }

  /** Forwards only this port, because a forward to a workload without a pod fails. */
  @Override
  public Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        jdbcUrl(database), PostgresServer.SUPERUSER, password(database));
  }

  @Override
  public ShopDatabase shopDatabase() {
    return new ShopDatabase(jdbcUrl("shop"), password("shop"));
  }

  private String jdbcUrl(String database) {
    int port = forward("statefulset/%s-db".formatted(database), 5432);
    return "jdbc:postgresql://localhost:%s/%s".formatted(port, database);
  }

  private String password(String database) {
    return variable("statefulset/%s-db".formatted(database), "POSTGRES_PASSWORD");
  }

  @Override
  public boolean usesStub() {
    return ExternalProvider.inVariables(variables("deployment/notification-service")).isEmpty();
  }

  @Override
  public void close() {
    ServerProcess.stopAll(forwards);
  }

  /** The port of this machine that leads to the workload's. */
  private int forward(String workload, int port) {
    int here = port == kafkaPort ? kafkaPort : Ports.free();
    ServerProcess forward =
        ServerProcess.of(
            "kubectl port-forward",
            List.of(here),
            Checkout.find().dataOf("kubectl.log"),
            kubectl.line("port-forward", "--address=127.0.0.1", workload, here + ":" + port),
            Map.of(),
            "Forwarding from 127.0.0.1:" + here);
    forwards.add(forward);
    forward.start();
    return here;
  }

  private String variable(String workload, String name) {
    String value = variables(workload).get(name);
    if (value == null) {
      throw new ServerFailed("%s has no %s that kubectl can read.".formatted(workload, name));
    }
    return value;
  }

  /** Includes values from Secrets. The images have no shell that could print them. */
  private Map<String, String> variables(String workload) {
    return kubectl
        .run("set", "env", workload, "--list", "--resolve")
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last));
  }
}
