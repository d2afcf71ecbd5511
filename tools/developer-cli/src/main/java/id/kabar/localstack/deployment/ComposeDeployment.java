package id.kabar.localstack.deployment;

import id.kabar.localstack.ExternalProvider;
import id.kabar.localstack.Service;
import id.kabar.operatorcli.deployment.Container;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.serviceclient.ServerFailed;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The containers of compose.yaml: at the loopback ports that it publishes or, from a container on
 * its networks, at their service names.
 */
final class ComposeDeployment implements LocalDeployment {

  private final Tool docker;
  private final boolean onItsNetworks;
  private @Nullable JsonNode services;

  ComposeDeployment(Tool docker) {
    this.docker = docker;
    this.onItsNetworks = false;
  }

  /** For a container on the stack's networks, which has no access to Docker. */
  ComposeDeployment(Tool docker, String config) {
    this.docker = docker;
    this.onItsNetworks = true;
    this.services = servicesIn(config);
  }

  @Override
  public Platform platform() {
    return Platform.COMPOSE;
  }

  @Override
  public boolean runs() {
    // Without --status, which also inspects one-off containers and fails if one has just ended.
    return docker.prints("compose", "ps", "--quiet");
  }

  @Override
  public List<Container> containers() {
    return Container.ofCompose(services().propertyNames(), docker.with("compose")::run);
  }

  @Override
  public URI url(Service service) {
    return URI.create("http://" + address(service.label(), service.port()));
  }

  @Override
  public String operatorPassword() {
    return environment("notification-service", "OPERATOR_PASSWORD");
  }

  @Override
  public String kafka() {
    return address("kafka", onItsNetworks ? 9092 : 29092);
  }

  @Override
  public String jdbcUrl(String database) {
    return "jdbc:postgresql://%s/%s".formatted(address(database + "-db", 5432), database);
  }

  @Override
  public String password(String database, String role) {
    return environment(database + "-db", role.toUpperCase(Locale.ROOT) + "_PASSWORD");
  }

  @Override
  public boolean usesStub() {
    Map<String, String> variables = new HashMap<>();
    service("notification-service")
        .path("environment")
        .forEachEntry((name, value) -> variables.put(name, value.stringValue("")));
    return ExternalProvider.inVariables(variables).isEmpty();
  }

  private String address(String service, int port) {
    if (onItsNetworks) {
      return service + ":" + port;
    }
    return service(service)
        .path("ports")
        .valueStream()
        .filter(each -> each.path("target").asInt() == port)
        .map(
            each ->
                each.has("published")
                    ? "localhost:" + each.path("published").asString()
                    // Docker has chosen one for each instance; any of those that run will do.
                    : docker.run("compose", "port", service, Integer.toString(port)))
        .findFirst()
        .orElseThrow(
            () ->
                new ServerFailed(
                    "compose.yaml publishes no port %s of %s.".formatted(port, service)));
  }

  private String environment(String service, String variable) {
    return service(service).required("environment").required(variable).asString();
  }

  private JsonNode service(String name) {
    return services().required(name);
  }

  /** As compose itself understands them, with .env and the environment filled in. */
  private JsonNode services() {
    JsonNode all = services;
    if (all == null) {
      all = servicesIn(docker.run("compose", "config", "--format", "json"));
      services = all;
    }
    return all;
  }

  /** Compose doubles each dollar sign in its output. */
  private static JsonNode servicesIn(String config) {
    return JsonMapper.shared().readTree(config.replace("$$", "$")).required("services");
  }
}
