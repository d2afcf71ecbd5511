package id.kabar.oneserver;

import id.kabar.operatorcli.deployment.BackupStatus;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.Health;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The services of a server folder, at the ports that their containers publish. It is not a {@code
 * LocalDeployment}, so commands that inject faults or place test orders cannot act on it.
 */
public final class ServerDeployment implements Deployment {

  private final ServerFolder folder;

  ServerDeployment(ServerFolder folder) {
    this.folder = folder;
  }

  public ServerFolder folder() {
    return folder;
  }

  @Override
  public ServiceClient operator(OperatorApi api) {
    return ServiceClient.asOperator(url(api), folder.variable("OPERATOR_PASSWORD"))
        .withTimeout(TIMEOUT);
  }

  @Override
  public Optional<BackupStatus> backups() {
    return Optional.of(new Backups(folder).status(Instant.now()));
  }

  public List<Container> containers() {
    List<String> services = folder.compose("config", "--services").lines().toList();
    return Container.ofCompose(services, folder::compose).parallelStream()
        .map(this::checkedNow)
        .toList();
  }

  /** Runs a container's health check, because Docker's own result can be minutes old. */
  private Container checkedNow(Container container) {
    if (container.health() != Health.UP && container.health() != Health.NOT_READY) {
      return container;
    }
    String format = "{{with .Config.Healthcheck}}{{range .Test}}{{println .}}{{end}}{{end}}";
    String check =
        Programs.output(
            folder.path(), List.of("docker", "inspect", "--format", format, container.name()));
    if (!check.startsWith("CMD\n")) { // one that the owner has added or changed
      return container;
    }
    List<String> exec =
        new ArrayList<>(List.of("docker", "exec", "--env=PGCONNECT_TIMEOUT=20", container.name()));
    check.strip().lines().skip(1).forEach(exec::add);
    Health health = Programs.run(exec).code() == 0 ? Health.UP : Health.NOT_READY;
    return new Container(container.name(), container.service(), health);
  }

  /** Queries Docker: another program may listen on the configured port of a stopped service. */
  private URI url(OperatorApi service) {
    String address;
    try {
      address = folder.compose("port", service.label(), Integer.toString(service.port()));
    } catch (ServerFailed e) {
      requireRunning(service);
      throw e;
    }
    if (!address.matches("(?s).+:[1-9]\\d*")) {
      requireRunning(service);
      throw new ServerFailed(
          "%s publishes no port %s. Check compose.override.yaml in %s."
              .formatted(service, service.port(), folder));
    }
    return URI.create("http://" + address.lines().findFirst().orElseThrow());
  }

  private void requireRunning(OperatorApi service) {
    var running = folder.compose("ps", "--services", "--status", "running").lines().toList();
    if (running.isEmpty()) {
      throw new NotRunning(
          "Kabar is not running in %s. Start it there with `docker compose up -d --wait`."
              .formatted(folder));
    }
    if (!running.contains(service.label())) {
      throw new ServerFailed(
          "%1$s is not running. `docker compose logs %1$s` in %2$s shows why."
              .formatted(service, folder));
    }
  }
}
