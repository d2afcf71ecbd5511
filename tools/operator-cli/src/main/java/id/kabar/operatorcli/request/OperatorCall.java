package id.kabar.operatorcli.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.DeploymentOption;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServiceClient;
import java.net.URLEncoder;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A request to an operator API, whose response is printed as text or as JSON. */
public final class OperatorCall extends DeploymentOption {

  @Option(names = "--json", description = "Print the service's JSON response.")
  private boolean json;

  public void get(String path) {
    get(path, Table::print);
  }

  public void get(String path, Consumer<JsonNode> asText) {
    execute(path, service -> service.get(path), asText);
  }

  /** Prints a response with a list, and then lets the caller say whether that is cut off. */
  public void list(String path, Consumer<JsonNode> cutOff) {
    get(path, ((Consumer<JsonNode>) Table::print).andThen(cutOff));
  }

  public void post(String path, Object request) {
    post(path, request, Table::print);
  }

  public void post(String path, Object request, Consumer<JsonNode> asText) {
    execute(path, service -> service.post(path, request), asText);
  }

  /** Sends any requests to the service that has this path: a relay, or notification-service. */
  public void execute(
      String path, Function<ServiceClient, JsonNode> calls, Consumer<JsonNode> asText) {
    try (Deployment deployment = deployment()) {
      OperatorApi service =
          path.startsWith("/outbox") ? OperatorApi.OUTBOX_RELAY : OperatorApi.NOTIFICATION_SERVICE;
      print(calls.apply(deployment.operator(service)), asText);
    }
  }

  public boolean printsJson() {
    return json;
  }

  public void print(JsonNode response, Consumer<JsonNode> asText) {
    if (json) {
      Terminal.json(response);
    } else {
      asText.accept(response);
    }
  }

  /** Options that form a request; the JSON fields have the names of the Java fields. */
  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public abstract static class Request {

    /** The request as a query string. */
    public final String query() {
      return JsonMapper.shared().<JsonNode>valueToTree(this).properties().stream()
          .map(field -> field.getKey() + "=" + encoded(field.getValue()))
          .collect(joining("&", "?", ""));
    }

    private static String encoded(JsonNode value) {
      return URLEncoder.encode(value.asString(), UTF_8);
    }
  }
}
