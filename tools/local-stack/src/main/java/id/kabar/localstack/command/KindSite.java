package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.Service;
import id.kabar.localstack.command.Site.Platform;
import id.kabar.localstack.command.Site.Tool;
import id.kabar.localstack.history.Sources;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServerProcess;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The cluster of k8s/kind. Two ports of its node are this machine's (cluster.yaml); whatever else
 * is asked for is forwarded by kubectl until the site is closed.
 */
final class KindSite implements Site {

  /** Where this broker says it is reached from outside, so that it must be forwarded from here. */
  private static final int KAFKA = 29092;

  private final Tool kubectl;
  private final List<ServerProcess> forwards = new ArrayList<>();

  KindSite(Tool kubectl) {
    this.kubectl = kubectl.with("--context", "kind-kabar", "--namespace", "kabar");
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
  public Sources sources() {
    String url = "jdbc:postgresql://localhost:%s/%s";
    return new Sources(
        url.formatted(forward("statefulset/orders-db", 5432), "orders"),
        url.formatted(forward("statefulset/notifications-db", 5432), "notifications"),
        PostgresServer.SUPERUSER,
        variable("statefulset/orders-db", "POSTGRES_PASSWORD"),
        "localhost:" + forward("statefulset/kafka", KAFKA),
        url(Service.EMAIL_STUB).toString());
  }

  @Override
  public void close() {
    ServerProcess.stopAll(forwards);
  }

  /** The port of this machine that leads to the workload's. */
  private int forward(String workload, int port) {
    int here = port == KAFKA ? KAFKA : Ports.free();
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

  /** A workload's variable, also one from a Secret; in our own images nobody can be asked. */
  private String variable(String workload, String name) {
    return kubectl
        .run("set", "env", workload, "--list", "--resolve")
        .lines()
        .filter(line -> line.startsWith(name + "="))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElseThrow(
            () -> new ServerFailed("%s has no %s that can be read".formatted(workload, name)));
  }
}
