package id.kabar.localstack.deployment;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.ExternalProvider;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Health;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster of k8s/kind. Every such cluster publishes the orders API and the stub; kubectl
 * forwards any other port until {@link #close}.
 */
final class KindDeployment implements LocalDeployment {

  /** The port that the broker advertises, so the forward must use the same one. */
  private static final int KAFKA = 29092;

  private static final String BROKER = "statefulset/kafka";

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
                : forward("deployment/" + service.label(), Ports.free(), service.port())));
  }

  @Override
  public String operatorPassword() {
    return variable("deployment/notification-service", "OPERATOR_PASSWORD");
  }

  @Override
  public String kafka() {
    if (isKafkaForwarded()) {
      Terminal.caution(
          "Another command, such as `./kabar topic -f`, forwards Kafka's port %s. Keep it running until this one ends.",
          kafkaPort);
    } else {
      forward(BROKER, kafkaPort, kafkaPort);
    }
    return "localhost:" + kafkaPort;
  }

  private boolean isKafkaForwarded() {
    String forward = "%s %s:%s".formatted(BROKER, kafkaPort, kafkaPort);
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").endsWith(forward))
        .anyMatch(process -> Ports.isHeldBy(new OsProcess(process), kafkaPort));
  }

  @Override
  public String jdbcUrl(String database) {
    int port = forward("statefulset/%s-db".formatted(database), Ports.free(), 5432);
    return "jdbc:postgresql://localhost:%s/%s".formatted(port, database);
  }

  @Override
  public String password(String database, String role) {
    return variable(
        "statefulset/%s-db".formatted(database), role.toUpperCase(Locale.ROOT) + "_PASSWORD");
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
  private int forward(String workload, int here, int port) {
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
