package id.kabar.systemtests;

import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The operator in front of notification-service's dead letters. */
record Operator(ServiceClient service) {

  /**
   * A dead letter as it is listed.
   *
   * @param attempts deliveries of its event that failed
   * @param triedFor from its first failure to its last
   */
  record Letter(long id, String state, String cause, int attempts, Duration triedFor) {

    private static Letter of(JsonNode json) {
      return new Letter(
          json.required("id").asLong(),
          json.required("state").asString(),
          json.required("cause").asString(),
          json.required("attempts").asInt(),
          Duration.between(
              Instant.parse(json.required("firstFailedAt").asString()),
              Instant.parse(json.required("lastFailedAt").asString())));
    }
  }

  /** The letter of an order; empty while there is none. */
  Optional<Letter> letterOf(String orderId) {
    return service
        .get("/dead-letters?orderId=" + orderId)
        .required("letters")
        .valueStream()
        .map(Letter::of)
        .findFirst();
  }

  /**
   * Whether the letter is on its way again; not while the provider is spared. After an outage it
   * may have gone by itself.
   */
  boolean replays(Letter letter) {
    Response answer = service.call("POST", "/dead-letters/%s/replay".formatted(letter.id()), null);
    return answer.status() == 200 || !stateOf(letter).equals("OPEN");
  }

  /** Somebody has found out that the customer needs nothing more. */
  void discard(Letter letter, String reason) {
    service.post("/dead-letters/%s/discard".formatted(letter.id()), Map.of("reason", reason));
  }

  private String stateOf(Letter letter) {
    return service.get("/dead-letters/" + letter.id()).at("/letter/state").asString();
  }

  /** Whether nothing is left to replay: all open letters are taken into a job, or there is none. */
  boolean replaysAll() {
    return service.post("/dead-letters/replay", Map.of()).required("refused").isEmpty();
  }

  /** Sends all open letters of a cause again; returns how many there are. */
  int replay(String cause, int perSecond) {
    Map<String, Object> request = Map.of("cause", cause, "perSecond", perSecond);
    return service.post("/dead-letters/replay", request).at("/job/letters").asInt();
  }
}
