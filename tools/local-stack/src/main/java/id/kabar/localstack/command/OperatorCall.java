package id.kabar.localstack.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServiceClient;
import java.net.URLEncoder;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A request to an operator API, whose response is printed as text or as JSON. */
final class OperatorCall extends SiteOption {

  @Option(names = "--json", description = "Print the service's JSON response.")
  private boolean json;

  void get(String path) {
    get(path, Table::print);
  }

  void get(String path, Consumer<JsonNode> forPeople) {
    ask(path, service -> service.get(path), forPeople);
  }

  void post(String path, Object request) {
    post(path, request, Table::print);
  }

  void post(String path, Object request, Consumer<JsonNode> forPeople) {
    ask(path, service -> service.post(path, request), forPeople);
  }

  /** Any calls of the service that has this path: a relay, or notification-service. */
  void ask(String path, Function<ServiceClient, JsonNode> calls, Consumer<JsonNode> forPeople) {
    try (Deployment deployment = deployment()) {
      Service service =
          path.startsWith("/outbox") ? Service.OUTBOX_RELAY : Service.NOTIFICATION_SERVICE;
      answer(calls.apply(deployment.operator(service)), forPeople);
    }
  }

  void answer(JsonNode answer, Consumer<JsonNode> forPeople) {
    if (json) {
      Terminal.say(answer.toPrettyString());
    } else {
      forPeople.accept(answer);
    }
  }

  /** Options that are what a service is asked: its fields have their names. */
  @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  abstract static class Request {

    /** The same as the end of an address. */
    final String query() {
      return JsonMapper.shared().<JsonNode>valueToTree(this).properties().stream()
          .map(field -> field.getKey() + "=" + encoded(field.getValue()))
          .collect(joining("&", "?", ""));
    }

    private static String encoded(JsonNode value) {
      return URLEncoder.encode(value.asString(), UTF_8);
    }
  }
}
