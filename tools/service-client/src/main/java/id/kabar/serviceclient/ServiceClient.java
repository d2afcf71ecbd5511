package id.kabar.serviceclient;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * JSON over HTTP with one of Kabar's services.
 *
 * @param service its base URL
 * @param headers sent with every request
 * @param timeout how long to wait for a response; null for no limit
 */
public record ServiceClient(
    URI service, Map<String, String> headers, @Nullable Duration timeout, HttpClient http) {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final HttpClient HTTP = httpClient().build();

  public ServiceClient(URI service, Map<String, String> headers, Duration timeout) {
    this(service, headers, timeout, HTTP);
  }

  private static HttpClient.Builder httpClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(5));
  }

  public static ServiceClient of(URI service) {
    return new ServiceClient(service, Map.of(), Duration.ofSeconds(30));
  }

  /** A client that authenticates as the user {@code operator}. */
  public static ServiceClient asOperator(URI service, String password) {
    return of(service).as("operator", password);
  }

  /** A copy that authenticates with HTTP Basic. */
  public ServiceClient as(String user, String password) {
    byte[] credentials = (user + ":" + password).getBytes(UTF_8);
    return with("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
  }

  public ServiceClient withTimeout(@Nullable Duration timeout) {
    return new ServiceClient(service, headers, timeout, http);
  }

  /** A copy that verifies servers with this TLS context. */
  public ServiceClient trusting(SSLContext tls) {
    return new ServiceClient(service, headers, timeout, httpClient().sslContext(tls).build());
  }

  /** The same with one more header; without it where there is no value. */
  public ServiceClient with(String header, @Nullable String value) {
    Map<String, String> all = new HashMap<>(headers);
    if (value != null) {
      all.put(header, value);
    }
    return new ServiceClient(service, all, timeout, http);
  }

  /** A response, whatever its status. */
  public record Response(String call, int status, HttpHeaders headers, String text) {

    public JsonNode json() {
      return json(JSON);
    }

    public JsonNode json(JsonMapper mapper) {
      try {
        return mapper.readTree(text);
      } catch (JacksonException e) {
        throw new ServerFailed(
            "%s did not return JSON. Check that the URL leads to Kabar.".formatted(call), e);
      }
    }

    /**
     * This response, if it is successful.
     *
     * @throws ServerFailed with the problem that the service reports
     */
    public Response orFail() {
      return expect(status / 100 == 2 ? status : 200);
    }

    /**
     * This response, if it has this status.
     *
     * @throws ServerFailed with the problem that the service reports
     */
    public Response expect(int expected) {
      if (status != expected) {
        throw new ServerFailed("%s returned HTTP %s: %s".formatted(call, status, problem()));
      }
      return this;
    }

    /** The detail and field errors of a problem; otherwise the body. */
    private String problem() {
      if (status / 100 == 3) {
        return "redirected to " + headers.firstValue("Location").orElse("another URL");
      }
      try {
        JsonNode problem = JSON.readTree(text);
        return problem.path("detail").asString(text)
            + problem
                .path("errors")
                .valueStream()
                .map(it -> " " + it.path("field").asString() + " " + it.path("message").asString())
                .collect(joining(";"));
      } catch (JacksonException e) { // a proxy's page, whose lines must not look like Kabar's own
        return text.strip().replaceAll("\\s+", " ");
      }
    }
  }

  /** Whether a path returns 200 within 3 s. */
  public boolean isHealthy(String path) {
    try {
      return withTimeout(Duration.ofSeconds(3)).call("GET", path, null).status() == 200;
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
   * @throws ServerFailed if there is no response, with the reason as its cause
   */
  public Response call(String method, String path, @Nullable Object body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(service + path))
            .header("Accept", "application/json, */*")
            .header("Content-Type", "application/json")
            .method(
                method,
                switch (body) {
                  case null -> BodyPublishers.noBody();
                  case String json -> BodyPublishers.ofString(json);
                  default -> BodyPublishers.ofString(JSON.writeValueAsString(body));
                });
    Optional.ofNullable(timeout).ifPresent(request::timeout);
    headers.forEach(request::header);
    String call = "%s %s%s".formatted(method, service, path);
    try {
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      return new Response(call, response.statusCode(), response.headers(), response.body());
    } catch (IOException e) {
      throw new ServerFailed("%s failed: %s.".formatted(call, describe(e)), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServerFailed("Interrupted while waiting for " + call, e);
    }
  }

  /** The JDK's connection errors have no message. */
  private static String describe(IOException failure) {
    return switch (failure) {
      case SSLException _ ->
          "TLS error (%s). Check the URL, or pass a private certificate authority with --ca-file"
              .formatted(failure.getMessage());
      case HttpTimeoutException _ -> "timed out";
      case ConnectException _ ->
          isUnknownHost(failure)
              ? "unknown host"
              : "cannot connect. Check that the service is running";
      default -> failure.toString();
    };
  }

  private static boolean isUnknownHost(@Nullable Throwable failure) {
    return failure != null
        && (failure instanceof UnresolvedAddressException || isUnknownHost(failure.getCause()));
  }
}
