package id.kabar.localstack.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * JSON over HTTP with one of Kabar's services.
 *
 * @param service its address, before the paths
 * @param headers of each call
 * @param patience how long an answer may take
 */
public record ServiceClient(URI service, Map<String, String> headers, Duration patience) {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(5))
          .build();

  public static ServiceClient of(URI service) {
    return new ServiceClient(service, Map.of(), Duration.ofSeconds(30));
  }

  /** With the password that management ports ask the user {@code operator} for. */
  public static ServiceClient asOperator(URI service, String password) {
    byte[] credentials = ("operator:" + password).getBytes(UTF_8);
    return of(service)
        .with("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
  }

  /** The same with one more header; without it where there is no value. */
  public ServiceClient with(String header, @Nullable String value) {
    Map<String, String> all = new HashMap<>(headers);
    if (value != null) {
      all.put(header, value);
    }
    return new ServiceClient(service, all, patience);
  }

  /** An answer, whatever its status. */
  public record Answer(String call, int status, HttpHeaders headers, String text) {

    public JsonNode json() {
      return JSON.readTree(text);
    }

    /**
     * The same answer, if it is one of success.
     *
     * @throws ServerFailed with what the service says is wrong
     */
    public Answer orFail() {
      return expect(status / 100 == 2 ? status : 200);
    }

    /**
     * The same answer, if it has this status.
     *
     * @throws ServerFailed with what the service says instead
     */
    public Answer expect(int hoped) {
      if (status != hoped) {
        throw new ServerFailed(
            "%s answered %s instead of %s: %s".formatted(call, status, hoped, problem()));
      }
      return this;
    }

    /** What a problem says in words, and of which fields; else the answer as it is. */
    private String problem() {
      try {
        JsonNode problem = json();
        return problem.path("detail").asString(text)
            + problem
                .path("errors")
                .valueStream()
                .map(it -> " " + it.path("field").asString() + " " + it.path("message").asString())
                .collect(joining(";"));
      } catch (JacksonException e) {
        return text;
      }
    }
  }

  /** Whether a path answers 200 within 3 s. */
  public boolean isHealthy(String path) {
    try {
      return new ServiceClient(service, headers, Duration.ofSeconds(3))
              .call("GET", path, null)
              .status()
          == 200;
    } catch (ServerFailed notYet) {
      return false;
    }
  }

  public JsonNode get(String path) {
    return call("GET", path, null).orFail().json();
  }

  public JsonNode post(String path, @Nullable Object body) {
    return call("POST", path, body).orFail().json();
  }

  /**
   * Any call.
   *
   * @param body JSON as text, or what is to be written as JSON; null for none
   * @throws ServerFailed if nobody answers, with the reason as its cause
   */
  public Answer call(String method, String path, @Nullable Object body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(service + path))
            .timeout(patience)
            .header("Accept", "application/json, */*")
            .header("Content-Type", "application/json")
            .method(
                method,
                switch (body) {
                  case null -> BodyPublishers.noBody();
                  case String json -> BodyPublishers.ofString(json);
                  default -> BodyPublishers.ofString(JSON.writeValueAsString(body));
                });
    headers.forEach(request::header);
    String call = "%s %s%s".formatted(method, service, path);
    try {
      HttpResponse<String> response = HTTP.send(request.build(), BodyHandlers.ofString());
      return new Answer(call, response.statusCode(), response.headers(), response.body());
    } catch (IOException e) {
      throw new ServerFailed(
          "%s was not answered (%s). `./kabar status` shows who is down.".formatted(call, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServerFailed("Interrupted while waiting for " + call, e);
    }
  }
}
